package io.meshspan.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.state.StateFile;
import io.meshspan.diagnosis.state.StateStore;
import java.nio.file.Path;

/** Persists who is expected to send spans, so that a restart of the backend hides no silence. */
public final class SendersFile {
  public static final int VERSION = 1;

  private final StateStore file;

  public SendersFile(Path path) {
    this(new StateFile(path, VERSION, "senders"));
  }

  public SendersFile(StateStore file) {
    this.file = file;
  }

  /** Adds the senders that the diagnosis does not know. */
  public void readInto(Diagnosis diagnosis, long now) {
    var unused =
        file.read(
            json -> {
              diagnosis.restoreSenders(json, now);
              return true;
            });
  }

  /** Saves a result of {@link Diagnosis#senders}. */
  public void write(ObjectNode senders) {
    file.write(senders);
  }
}
