package io.meshspan.diagnosis.requests.graph;

import io.meshspan.diagnosis.finding.SpanRef;

/**
 * An example of a bad vote.
 *
 * @param label the operation or call that was measured
 * @param value the measured time; 0 for a failure
 * @param usual its median before
 * @param outcome of the call, also for a request that has failed because of one
 * @param error "" if there is none
 * @param blamed where the request failed or spent most of its time
 * @param narrowest the signal of that operation or call alone
 */
public record BadRequest(
    SpanRef span,
    long end,
    String label,
    long value,
    long usual,
    Outcome outcome,
    String error,
    Component blamed,
    Signal narrowest) {}
