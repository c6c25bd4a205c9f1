/**
 * Compares two traces, with the matching rules, tolerances and formats of Tempo's experimental
 * {@code /api/v2/traces/diff}. Names of record components are names in JSON.
 */
package io.meshspan.backend.api.tempo.diff;
