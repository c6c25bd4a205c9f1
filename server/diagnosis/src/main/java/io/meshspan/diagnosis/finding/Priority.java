package io.meshspan.diagnosis.finding;

/** How much the operator wants a finding's alert, in ascending order. */
public enum Priority {
  MUTED,
  DEFAULT,
  REQUESTED
}
