package io.meshspan.demo.load.mesh;

import io.meshspan.api.propagation.TraceContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A queue of pending requests. Drops the oldest when it is full. */
final class OpenRequests {
  private static final int CAPACITY = 512;

  private final Deque<TraceContext> waiting = new ArrayDeque<>();

  void add(TraceContext request) {
    if (waiting.size() == CAPACITY) {
      waiting.removeFirst();
    }
    waiting.addLast(request);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Removes and returns the oldest requests, at most {@code max}. */
  List<TraceContext> take(int max) {
    List<TraceContext> taken = new ArrayList<>(max);
    while (taken.size() < max && !waiting.isEmpty()) {
      taken.add(waiting.removeFirst());
    }
    return taken;
  }
}
