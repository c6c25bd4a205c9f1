package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Measures how many bytes each part of a segment takes. */
public final class SegmentSizes {
  /** By section id. */
  private static final List<String> BLOCK_SECTIONS =
      List.of(
          "starts of traces",
          "rows of traces",
          "shapes",
          "span ids",
          "parents",
          "ids of parents in other parts",
          "starts",
          "durations",
          "status messages",
          "trace states",
          "dropped counts",
          "numbers of events",
          "shapes of events",
          "times of events",
          "numbers of links",
          "shapes of links",
          "traces of links",
          "span ids of links",
          "trace ids of links",
          "spans of links",
          "numbers of fragments",
          "fingerprints of fragments");

  /** By their order in the footer. */
  private static final List<String> FILE_SECTIONS =
      List.of("tables", "index", "trace ids", "order of trace ids", "sums by minute", "filters");

  private SegmentSizes() {}

  /**
   * The bytes of each part by a readable name; attributes by place and key. Damaged blocks are left
   * out.
   */
  public static Map<String, Long> of(Segment segment) {
    Map<String, Long> bytes = new TreeMap<>();
    for (int i = 0; i < FILE_SECTIONS.size(); i++) {
      bytes.put(FILE_SECTIONS.get(i), segment.sectionBytes(i));
    }
    SegmentTables tables = segment.tables();
    for (int number = 0; number < segment.index().entries().size(); number++) {
      segment
          .block(number, tables)
          .ifPresent(
              block -> {
                bytes.merge("directories of blocks", block.directoryBytes(), Long::sum);
                block.sectionBytes(
                    (section, length) -> bytes.merge(name(section, tables), length, Long::sum));
              });
    }
    return bytes;
  }

  private static String name(int section, SegmentTables tables) {
    if (section < Section.FIRST_COLUMN) {
      return BLOCK_SECTIONS.get(section);
    }
    Column column = tables.columns().get(section - Section.FIRST_COLUMN);
    return column.place() == Place.SPAN
        ? column.key()
        : column.place().name().toLowerCase(Locale.ROOT) + "'s " + column.key();
  }
}
