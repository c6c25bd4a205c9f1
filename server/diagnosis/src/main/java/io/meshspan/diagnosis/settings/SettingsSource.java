package io.meshspan.diagnosis.settings;

/** Supplies settings that may change while the diagnosis runs. Thread-safe, and never blocks. */
public interface SettingsSource {

  DiagnosisSettings current();

  /** Whether a change was rejected, so that {@link #current} is not what the operator wrote. */
  default boolean isOutdated() {
    return false;
  }
}
