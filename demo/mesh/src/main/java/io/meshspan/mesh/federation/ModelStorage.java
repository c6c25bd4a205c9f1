package io.meshspan.mesh.federation;

import java.util.Optional;

/** Stores the global model across restarts. */
public interface ModelStorage {
  /** The stored model; empty if there is none that can be read. */
  Optional<GlobalModel> read();

  /** Replaces the stored model. */
  void write(GlobalModel model);
}
