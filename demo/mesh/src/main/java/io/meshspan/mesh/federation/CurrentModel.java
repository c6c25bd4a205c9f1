package io.meshspan.mesh.federation;

import java.util.function.Consumer;

/** The latest global model that this node knows. Thread-safe. */
final class CurrentModel {
  private final Consumer<GlobalModel> storage;
  private GlobalModel model;

  CurrentModel(GlobalModel first, Consumer<GlobalModel> storage) {
    this.model = first;
    this.storage = storage;
  }

  synchronized GlobalModel get() {
    return model;
  }

  /** Replaces the model, unless the other is older. */
  synchronized void offer(GlobalModel other) {
    if (other.rounds() >= model.rounds() && !other.equals(model)) {
      model = other;
      storage.accept(other);
    }
  }
}
