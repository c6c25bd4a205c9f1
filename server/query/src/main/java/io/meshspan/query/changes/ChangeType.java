package io.meshspan.query.changes;

import java.util.Locale;

/** What has changed. Of two lines with the same onset, the earlier type comes first. */
public enum ChangeType {
  SETTING,
  EXITED,
  SILENT,
  STARTED,
  PAUSED,
  RESOURCE,
  NETWORK,
  BLOCKED,
  BUSY,
  HANGING,
  LOGGED,
  STATE,
  COUNTER,
  NEW,
  FAILING,
  SLOWER,
  MORE,
  STOPPED,
  FEWER,
  DIFFERS;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
