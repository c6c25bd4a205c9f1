package io.meshspan.diagnosis.silence;

import java.util.List;

/** Where silences are kept. One thread at a time changes it; any may read it. */
public interface SilenceStore {
  /** Oldest first; some may have ended. Never blocks. */
  List<Silence> all();

  /** Learns what other backends have changed. */
  void refresh();

  void add(Silence silence);

  void remove(Silence silence);
}
