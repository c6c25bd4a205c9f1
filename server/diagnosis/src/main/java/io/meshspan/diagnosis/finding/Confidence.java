package io.meshspan.diagnosis.finding;

import java.util.Locale;

/** How well a finding is supported, in ascending order. */
public enum Confidence {
  /** A hint that may have a harmless cause. It never fires an alert. */
  POSSIBLE,
  /** One piece of evidence. Missing spans alone never give more. */
  LIKELY,
  /** Two independent pieces of evidence. */
  VERY_LIKELY,
  /** The system reports it: the node itself, or its protocol. */
  CERTAIN;

  /** For example {@code very likely}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
