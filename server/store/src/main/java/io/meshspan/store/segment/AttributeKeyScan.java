package io.meshspan.store.segment;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TimeRange;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;

/** Collects the attribute keys of all blocks with spans in a time range. */
final class AttributeKeyScan {
  private final SegmentTables tables;
  private final BitSet shapes = new BitSet();
  private final BitSet eventShapes = new BitSet();

  AttributeKeyScan(Segment segment, TimeRange range) {
    this.tables = segment.tables();
    boolean coversSegment =
        segment.starts().stream()
            .allMatch(
                starts ->
                    range.contains(starts.startEpochNanos())
                        && range.contains(starts.endEpochNanos()));
    if (coversSegment) {
      shapes.set(0, tables.shapes().size());
      eventShapes.set(0, tables.eventShapes().size());
      return;
    }
    segment.blocks(bounds -> bounds.overlaps(range)).forEach(this::add);
  }

  private void add(Block block) {
    mark(block.numbers(Section.SHAPES), tables.shapes().size(), shapes);
    mark(block.numbers(Section.EVENT_SHAPES), tables.eventShapes().size(), eventShapes);
    mark(block.numbers(Section.LINK_SHAPES), tables.eventShapes().size(), eventShapes);
  }

  private static void mark(long[] numbers, int limit, BitSet in) {
    for (long each : numbers) {
      in.set(Objects.checkIndex((int) each, limit));
    }
  }

  void addTo(Set<AttributeKey> keys) {
    BitSet columns = new BitSet();
    shapes.stream()
        .mapToObj(tables.shapes()::get)
        .forEach(
            shape -> {
              shape.columns().forEach(columns::set);
              AttributeKey.addAll(Place.RESOURCE, shape.resource().attributes(), keys);
              AttributeKey.addAll(Place.SCOPE, shape.scope().attributes(), keys);
            });
    eventShapes.stream()
        .mapToObj(tables.eventShapes()::get)
        .forEach(shape -> shape.columns().forEach(columns::set));
    columns.stream()
        .mapToObj(tables.columns()::get)
        .forEach(column -> keys.add(new AttributeKey(column.place(), column.key())));
  }
}
