package io.meshspan.diagnosis.changepoint;

/**
 * When a rise of bad requests is a change.
 *
 * @param minShare of the requests that must be bad
 * @param minOddsRatio of a request being bad, after the change against before
 * @param minChance bad requests are never assumed to have been rarer than this
 * @param priorVotes good votes that are assumed beyond the real past
 * @param minorityWeight of the evidence if few requests are bad; it rises to 1 with their share
 * @param adoptAfter a change that lasts this long is the new normal
 */
public record Policy(
    double minShare,
    int minOddsRatio,
    double minChance,
    int priorVotes,
    double minorityWeight,
    long adoptAfter) {}
