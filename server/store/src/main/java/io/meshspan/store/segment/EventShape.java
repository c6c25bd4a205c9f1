package io.meshspan.store.segment;

import java.util.List;

/**
 * What the events or links of a series have in common.
 *
 * @param text the name of an event, or the trace state of a link
 * @param dropped the number of dropped attributes
 * @param columns of the attributes, in order
 */
record EventShape(String text, int dropped, List<Integer> columns) {
  EventShape {
    columns = List.copyOf(columns);
  }
}
