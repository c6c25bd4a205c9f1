/**
 * Runs the diagnosis in a backend: on the spans that it receives ({@link
 * io.meshspan.backend.diagnosis.LocalDiagnosis}), or together with the other backends of a shared
 * store ({@link io.meshspan.backend.diagnosis.SharedDiagnosis}). Backends never call each other;
 * all that they know of each other is in the store's documents. See decision 21.
 *
 * <p>Times are epoch nanoseconds by this backend's clock, unless a comment says otherwise.
 */
package io.meshspan.backend.diagnosis;
