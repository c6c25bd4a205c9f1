package io.meshspan.query.changes;

import java.util.Locale;

/** What has changed. Of two lines with the same onset, the earlier type comes first. */
public enum ChangeType {
  SETTING(Rank.PLANNED),
  EXITED(Rank.ORIGIN),
  SILENT(Rank.ORIGIN),
  STARTED(Rank.PLANNED),
  PAUSED(Rank.ORIGIN),
  RESOURCE(Rank.SIGN),
  NETWORK(Rank.CAUSE),
  BLOCKED(Rank.CAUSE),
  BUSY(Rank.SIGN),
  HANGING(Rank.HARM),
  LOGGED(Rank.SIGN),
  STATE(Rank.HARM),
  COUNTER(Rank.SIGN),
  NEW(Rank.MINOR),
  FAILING(Rank.HARM),
  SLOWER(Rank.HARM),
  MORE(Rank.SIGN),
  STOPPED(Rank.HARM),
  FEWER(Rank.SIGN),
  DIFFERS(Rank.SIGN);

  /** That of its facts, unless their source knows better. */
  final Rank rank;

  ChangeType(Rank rank) {
    this.rank = rank;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
