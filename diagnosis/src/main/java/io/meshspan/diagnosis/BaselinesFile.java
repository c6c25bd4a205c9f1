package io.meshspan.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.meshspan.diagnosis.state.StateFile;
import java.nio.file.Path;

/** Keeps what is usual for services across restarts. */
final class BaselinesFile {
  private static final int VERSION = 1;

  private final StateFile file;

  BaselinesFile(Path path) {
    this.file = new StateFile(path, VERSION, "baselines");
  }

  void readInto(Diagnosis diagnosis, long now) {
    var unused =
        file.read(
            json -> {
              diagnosis.restoreBaselines(json.required("services"), now);
              return true;
            });
  }

  void write(Diagnosis diagnosis) {
    JsonNode services = diagnosis.baselines();
    if (!services.isEmpty()) {
      file.write(JsonNodeFactory.instance.objectNode().set("services", services));
    }
  }
}
