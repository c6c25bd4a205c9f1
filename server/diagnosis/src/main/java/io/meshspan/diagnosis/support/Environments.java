package io.meshspan.diagnosis.support;

import io.meshspan.store.model.Resource;

/** Reads a resource's deployment environment, such as {@code staging}. */
public final class Environments {
  private Environments() {}

  /** Returns "" if the resource names none. */
  public static String of(Resource resource) {
    return resource
        .text("deployment.environment.name")
        .or(() -> resource.text("deployment.environment"))
        .orElse("")
        .strip();
  }
}
