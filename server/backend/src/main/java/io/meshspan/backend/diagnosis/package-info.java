/**
 * Runs the diagnosis in a backend. A {@code RuleEvaluator} evaluates the rules, and a {@code
 * DiagnosisLeader} saves the findings and sends the alerts. They run on the spans that one backend
 * receives ({@link io.meshspan.backend.diagnosis.LocalDiagnosis}), or together with the other
 * backends of a shared store ({@link io.meshspan.backend.diagnosis.SharedDiagnosis}). Backends
 * never call each other; they coordinate through the store's documents. Stored keys and roles call
 * the leader "speaker". See decision 21.
 *
 * <p>Times are epoch nanoseconds on this backend's clock, unless a comment says otherwise.
 */
package io.meshspan.backend.diagnosis;
