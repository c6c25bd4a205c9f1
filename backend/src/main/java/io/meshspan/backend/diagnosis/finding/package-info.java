/** Findings, their kinds, and how they merge into incidents. Times are epoch nanoseconds. */
package io.meshspan.backend.diagnosis.finding;
