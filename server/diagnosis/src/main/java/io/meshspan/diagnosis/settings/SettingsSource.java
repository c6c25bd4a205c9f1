package io.meshspan.diagnosis.settings;

import io.meshspan.diagnosis.finding.FindingKinds;

/** Supplies settings that may change while the diagnosis runs. Thread-safe, and never blocks. */
public interface SettingsSource {

  DiagnosisSettings current();

  /** The kinds of the registry. They never change. */
  default FindingKinds kinds() {
    return current().rules().registered();
  }

  /** Whether a change was rejected, so that {@link #current} is not what the operator wrote. */
  default boolean isOutdated() {
    return false;
  }
}
