package io.meshspan.diagnosis.coverage;

/**
 * The health of a rule. A rule that throws misses that span or evaluation; other rules are
 * unaffected.
 *
 * @param failures the number of exceptions since the start
 * @param lastError "" if it has never failed
 * @param isHealthy whether it has not failed for a minute
 */
public record RuleHealth(String name, long failures, String lastError, boolean isHealthy) {}
