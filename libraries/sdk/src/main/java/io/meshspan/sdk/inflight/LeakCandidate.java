package io.meshspan.sdk.inflight;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;

/** A weak reference to a span or scope, with the details that are reported if it leaks. */
final class LeakCandidate<T> extends WeakReference<T> {
  final long spanId;
  final String spanName;
  final String thread;
  final String startedAt;

  LeakCandidate(
      T referent,
      long spanId,
      String spanName,
      String thread,
      String startedAt,
      ReferenceQueue<T> queue) {
    super(referent, queue);
    this.spanId = spanId;
    this.spanName = spanName;
    this.thread = thread;
    this.startedAt = startedAt;
  }
}
