package io.meshspan.mesh.link;

import io.meshspan.api.mesh.LinkState;

/**
 * A link by its latest probes, without smoothing.
 *
 * @param rttMillis of the latest reply; 0 before the first
 * @param loss share of unanswered probes, 0 to 1
 */
public record LinkStatus(LinkState state, double rttMillis, double loss) {}
