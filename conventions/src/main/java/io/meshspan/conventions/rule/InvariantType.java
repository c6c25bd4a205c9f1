package io.meshspan.conventions.rule;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How an entry of evidence compares an attribute between spans. */
public enum InvariantType {
  /** All spans have the same value. */
  UNIQUE,
  /** The nodes' values may differ only for a time. */
  CONVERGES,
  /** No node reports a lower value than before. */
  NEVER_DECREASES,
  /** No call has a lower value than one that had ended before it began, on any node. */
  NEVER_STALE;

  /** Its key in YAML, whose value is the attribute. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether it compares a later number with an earlier one. */
  public boolean isOrdered() {
    return this == NEVER_DECREASES || this == NEVER_STALE;
  }

  /** Returns empty for evidence that tests each span alone. */
  public static Optional<InvariantType> of(Map<String, Object> evidence) {
    return Stream.of(values()).filter(each -> evidence.containsKey(each.key())).findFirst();
  }
}
