package io.meshspan.sdk.slow;

/** A limit that leaves slow spans without samples while it is reached. */
enum Limit {
  THREADS("more than " + ThreadContexts.MAX_THREADS + " threads have a context"),
  SPANS("more than " + SpanSampler.MAX_SPANS + " spans are slow"),
  CPU("the sampler has used its 1 % of a core");

  final String reason;

  Limit(String reason) {
    this.reason = reason;
  }
}
