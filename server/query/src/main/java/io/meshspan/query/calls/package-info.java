/**
 * Rate, errors and duration of calls over time, computed from stored spans. Each span counts at its
 * start.
 */
package io.meshspan.query.calls;
