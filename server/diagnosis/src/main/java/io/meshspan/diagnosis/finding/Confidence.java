package io.meshspan.diagnosis.finding;

import java.util.Locale;

/** How well a finding is supported, in ascending order. */
public enum Confidence {
  /** A hint that may have a harmless reason. It never fires an alert. */
  POSSIBLE,
  /** One sign. The absence of spans is never more than that. */
  LIKELY,
  /** Two independent signs. */
  VERY_LIKELY,
  /** The system says so: the node itself, or a protocol's verdict. */
  CERTAIN;

  /** For example {@code very likely}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
