package io.meshspan.store.segment;

/** The ids of a block's sections, as the package documentation specifies them. */
final class Section {
  static final int TRACE_STARTS = 0;
  static final int TRACE_ROWS = 1;
  static final int SHAPES = 2;
  static final int SPAN_IDS = 3;
  static final int PARENTS = 4;
  static final int FOREIGN_PARENTS = 5;
  static final int STARTS = 6;
  static final int DURATIONS = 7;
  static final int STATUS_MESSAGES = 8;
  static final int TRACE_STATES = 9;
  static final int DROPPED = 10;
  static final int EVENT_COUNTS = 11;
  static final int EVENT_SHAPES = 12;
  static final int EVENT_TIMES = 13;
  static final int LINK_COUNTS = 14;
  static final int LINK_SHAPES = 15;
  static final int LINK_TRACES = 16;
  static final int LINK_SPANS = 17;
  static final int LINK_FOREIGN_TRACES = 18;
  static final int LINK_ROWS = 19;
  static final int FRAGMENT_COUNTS = 20;
  static final int FINGERPRINTS = 21;

  /** The id for column 0; the other columns follow. */
  static final int FIRST_COLUMN = 32;

  private Section() {}
}
