package io.meshspan.mesh.node;

import io.meshspan.mesh.federation.GlobalModel;
import io.meshspan.mesh.federation.ModelStorage;
import io.meshspan.mesh.learning.LinkLearner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores models in the data directory: {@code model}, to continue after a restart, and {@code
 * judged.csv}, the latest evaluated model with its examples, so that the evaluation can be
 * reproduced. Write errors are logged.
 */
record ModelFiles(Path directory) implements ModelStorage {
  private static final Logger LOG = LoggerFactory.getLogger(ModelFiles.class);

  @Override
  public Optional<GlobalModel> read() {
    Path file = directory.resolve("model");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(GlobalModel.parse(Files.readString(file).strip()));
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("{} cannot be read, training starts over: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public void write(GlobalModel model) {
    write("model", model.text() + "\n");
  }

  /**
   * The first line has version, accuracy and weights; each other line an example: inputs, target,
   * tolerance.
   */
  void write(LinkLearner.EvaluatedModel model) {
    String head =
        model.version() + "," + model.evaluation().accuracy() + "," + model.weights() + "\n";
    write(
        "judged.csv",
        model.heldOut().stream()
            .map(each -> each.input() + "," + each.target() + "," + each.tolerance())
            .collect(Collectors.joining("\n", head, "\n")));
  }

  /** Atomic, even if the process is killed. */
  private void write(String name, String text) {
    Path file = directory.resolve(name);
    try {
      Files.createDirectories(directory);
      Path temporary = directory.resolve(name + ".next");
      Files.writeString(temporary, text);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("{} cannot be written: {}", file, e.toString());
    }
  }
}
