package io.meshspan.diagnosis.requests.measure;

import static io.meshspan.diagnosis.support.Times.NEVER;

import java.util.HashMap;
import java.util.Map;

/** Steps by a span id. They are dropped in generations, after a time or when they are many. */
final class ExpiringSteps {
  private static final int MAX_GENERATION = 50_000;

  private final long generation;
  private Map<Long, Step> young = new HashMap<>();
  private Map<Long, Step> old = new HashMap<>();
  private int added;
  private long youngSince = NEVER;
  private long oldSince = NEVER;
  private long completeSince = NEVER;

  /** Steps are kept for at least the time of one generation, unless they are many. */
  ExpiringSteps(long generation) {
    this.generation = generation;
  }

  /** Returns the step that it replaces, or null. */
  Step put(long id, Step step, long now) {
    if (now - youngSince > generation || ++added > MAX_GENERATION) {
      completeSince = old.isEmpty() ? completeSince : oldSince;
      oldSince = now;
      old = young;
      young = new HashMap<>();
      youngSince = now;
      added = 0;
    }
    Step replaced = young.put(id, step);
    return replaced != null || old.isEmpty() ? replaced : old.remove(id);
  }

  /** Returns null if there is none. */
  Step remove(long id) {
    Step step = young.remove(id);
    return step != null || old.isEmpty() ? step : old.remove(id);
  }

  /** No step that has arrived since this time was dropped. */
  long completeSince() {
    return completeSince;
  }
}
