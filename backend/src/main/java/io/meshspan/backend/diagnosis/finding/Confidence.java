package io.meshspan.backend.diagnosis.finding;

import java.util.Locale;

/** How well a finding is supported, in ascending order. */
public enum Confidence {
  /** One witness. */
  LIKELY,
  /** Two independent witnesses. */
  VERY_LIKELY,
  /** A protocol says so itself, or causality proves it. */
  CERTAIN;

  /** For example {@code very likely}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
