package io.meshspan.agent.evidence.guard;

/** What a call into the application is for. That decides how it shares the {@link CallBudget}. */
public enum CallKind {
  /** A getter of an MBean that a profile lists. One that takes 200 ms rests for 25 minutes. */
  COUNTER(10_000, false),
  /** A getter of errors, latency or a state. An alert depends on it, so it returns sooner. */
  VITAL_COUNTER(1_000, true),
  /** Describing an MBean, or reading its fields. Only the first time is slow. */
  INSPECTION(100, false),
  /** An overridden method of an exception. */
  EXCEPTION(10_000, true),
  /** Asking a class loader for a class file, which is then cached. */
  CLASS_FILE(100, true);

  /** How long a slow callee rests, as a multiple of its cost. */
  final int restFactor;

  /** Whether it may overdraw a budget that other kinds have used up. */
  final boolean isUrgent;

  CallKind(int restFactor, boolean isUrgent) {
    this.restFactor = restFactor;
    this.isUrgent = isUrgent;
  }
}
