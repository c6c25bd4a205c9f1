package io.meshspan.diagnosis;

import io.meshspan.diagnosis.state.StateFile;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.diagnosis.support.Times;
import java.nio.file.Path;

/** Persists the baselines of services and the rhythms, for a restart or for another backend. */
public final class BaselinesFile {
  public static final int VERSION = 1;

  private final StateStore file;

  public BaselinesFile(Path path) {
    this(new StateFile(path, VERSION, "baselines"));
  }

  public BaselinesFile(StateStore file) {
    this.file = file;
  }

  /**
   * Returns the interval between writes. It grows with the number of baselines, as the cost of a
   * write does.
   */
  public static long intervalNanos(Diagnosis diagnosis) {
    return 2 * Times.MINUTE + diagnosis.baselineCount() * 5L * Times.MILLI;
  }

  /** Loads the baselines. Call it before the first span. */
  public void readInto(Diagnosis diagnosis, long now) {
    var unused =
        file.read(
            json -> {
              diagnosis.restoreBaselines(json, now);
              return true;
            });
  }

  public void write(Diagnosis diagnosis) {
    if (diagnosis.baselineCount() > 0) {
      file.write(diagnosis.baselines());
    }
  }
}
