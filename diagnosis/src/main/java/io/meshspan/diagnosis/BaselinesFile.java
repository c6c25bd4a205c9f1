package io.meshspan.diagnosis;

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
    if (diagnosis.baselineCount() > 0) {
      // Jackson writes an iterator as an array, one element at a time.
      file.write(
          JsonNodeFactory.instance
              .objectNode()
              .putPOJO("services", diagnosis.baselines().iterator()));
    }
  }
}
