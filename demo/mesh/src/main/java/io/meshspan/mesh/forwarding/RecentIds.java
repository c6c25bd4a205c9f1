package io.meshspan.mesh.forwarding;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A bounded set of the latest ids. Thread-safe. */
final class RecentIds {
  private final Set<String> ids;

  RecentIds(int capacity) {
    ids =
        Collections.synchronizedSet(
            Collections.newSetFromMap(
                new LinkedHashMap<String, Boolean>() {
                  @Override
                  protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                    return size() > capacity;
                  }
                }));
  }

  /** Returns whether the id is new. */
  boolean add(String id) {
    return ids.add(id);
  }
}
