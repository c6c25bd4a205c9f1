package io.meshspan.diagnosis.coverage;

/**
 * Whether a rule works. A rule that throws loses that span or evaluation; the others go on.
 *
 * @param failures since the start
 * @param lastError "" if it has never failed
 * @param isHealthy whether it has not failed for a minute
 */
public record RuleHealth(String name, long failures, String lastError, boolean isHealthy) {}
