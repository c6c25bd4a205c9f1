/** Learns what is usual, and tests whether and since when that has changed. */
package io.meshspan.diagnosis.changepoint;
