package io.meshspan.store.segment;

import java.util.List;

/**
 * The fields that many events or links share, stored once per segment.
 *
 * @param text the name of an event, or the trace state of a link
 * @param dropped the number of dropped attributes
 * @param columns the column of each attribute, in order
 */
record EventShape(String text, int dropped, List<Integer> columns) {
  EventShape {
    columns = List.copyOf(columns);
  }
}
