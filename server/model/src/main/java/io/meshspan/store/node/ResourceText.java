package io.meshspan.store.node;

import io.meshspan.store.model.Resource;

/** Reads ids from a resource. */
final class ResourceText {
  private ResourceText() {}

  /** Returns "" if there is none. An id that was read from a file often ends with a line break. */
  static String of(Resource resource, String key) {
    return resource.text(key).orElse("").strip();
  }
}
