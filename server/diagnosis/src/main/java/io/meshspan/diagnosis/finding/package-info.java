/**
 * Findings, their kinds, and how they merge into incidents. Times are epoch nanoseconds: those of
 * the spans, except {@code now} and {@code foundAt}, which are the backend's.
 */
package io.meshspan.diagnosis.finding;
