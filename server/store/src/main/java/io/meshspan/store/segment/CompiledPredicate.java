package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnAttribute;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TextField;
import io.meshspan.store.ValueBound;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * A {@link SpanPredicate} compiled for the columns of one segment. Conditions on a span's shape are
 * evaluated once for each shape.
 */
interface CompiledPredicate {
  /** The matching rows. */
  BitSet rows(Block block);

  /** Whether no row of the segment can match. */
  default boolean matchesNothing() {
    return false;
  }

  /** Whether a row may match in a block with this Bloom filter. */
  default boolean mayMatch(StringBloomFilter texts) {
    return true;
  }

  /**
   * The numbers of the matching shapes, in a new set; empty if a match depends on more than the
   * shape.
   */
  default Optional<BitSet> matchingShapes(int count) {
    return Optional.empty();
  }

  /** The numbers of the shapes that a matching row can have, in a new set. */
  default BitSet possibleShapes(int count) {
    BitSet all = new BitSet();
    all.set(0, count);
    return matchingShapes(count).orElse(all);
  }

  private static Optional<BitSet> combine(
      List<CompiledPredicate> parts,
      int count,
      boolean initial,
      BiConsumer<BitSet, BitSet> operator) {
    BitSet all = new BitSet();
    all.set(0, count, initial);
    for (CompiledPredicate part : parts) {
      Optional<BitSet> shapes = part.matchingShapes(count);
      if (shapes.isEmpty()) {
        return shapes;
      }
      operator.accept(all, shapes.get());
    }
    return Optional.of(all);
  }

  /** Tells whether a block holds all spans of a trace. */
  interface CompleteTraces {
    CompleteTraces NONE = (block, trace) -> false;

    boolean contains(Block block, int trace);
  }

  static CompiledPredicate of(
      SpanPredicate test, SegmentTables tables, CompleteTraces completeTraces) {
    if (test instanceof SpanPredicate.All all) {
      return new AllOf(all.of().stream().map(each -> of(each, tables, completeTraces)).toList());
    } else if (test instanceof SpanPredicate.Any any) {
      return new AnyOf(any.of().stream().map(each -> of(each, tables, completeTraces)).toList());
    } else if (test instanceof SpanPredicate.Not not) {
      CompiledPredicate operand = of(not.of(), tables, completeTraces);
      return block -> {
        BitSet rows = operand.rows(block);
        rows.flip(0, block.rows());
        return rows;
      };
    } else if (test instanceof SpanPredicate.WithRelative related) {
      return new RelativePredicate(
          of(related.self(), tables, completeTraces),
          related.relation(),
          of(related.relative(), tables, completeTraces),
          completeTraces);
    } else if (test instanceof SpanPredicate.OnName name) {
      return shapes(tables, shape -> name.accepts().test(shape.name()));
    } else if (test instanceof SpanPredicate.OnService service) {
      return resources(tables, resource -> service.accepts().test(resource.service()));
    } else if (test instanceof SpanPredicate.OnResource resource) {
      return resources(tables, resource.accepts());
    } else if (test instanceof SpanPredicate.OnScope scope) {
      return shapes(tables, shape -> scope.accepts().test(shape.scope()));
    } else if (test instanceof SpanPredicate.OnKind kind) {
      return shapes(tables, shape -> kind.accepted().contains(shape.kind()));
    } else if (test instanceof SpanPredicate.OnStatus status) {
      return shapes(tables, shape -> status.accepted().contains(shape.status()));
    } else if (test instanceof SpanPredicate.WithoutParent) {
      return shapes(tables, shape -> !shape.has(SpanShape.HAS_PARENT));
    } else if (test instanceof SpanPredicate.OnDuration duration) {
      return block ->
          rows(block.numbers(Section.DURATIONS), nanos -> duration.accepts(Math.max(0, nanos)));
    } else if (test instanceof SpanPredicate.OnText text) {
      return text.text().isEmpty()
              || (text.field() == TextField.EVENT_NAME
                  && tables.eventShapes().stream().noneMatch(it -> it.text().equals(text.text())))
          ? new AnyOf(List.of())
          : new TextFieldPredicate(text.field(), text.text(), tables);
    } else if (test instanceof SpanPredicate.OnStart start) {
      return block -> rows(block.starts(), start.range()::contains);
    }
    return attribute((OnAttribute) test, tables);
  }

  private static CompiledPredicate resources(SegmentTables tables, Predicate<Resource> accepts) {
    BitSet accepted = new BitSet();
    for (int i = 0; i < tables.resources().size(); i++) {
      accepted.set(i, accepts.test(tables.resources().get(i)));
    }
    return new ShapePredicate(
        shapesWith(tables.resourceOfShape(), accepted), tables.shapes().size());
  }

  /** The shapes for which {@code numbers[shape]} is accepted. */
  private static BitSet shapesWith(int[] numbers, BitSet accepted) {
    if (accepted.isEmpty()) {
      return new BitSet();
    }
    long[] shapes = new long[numbers.length / Long.SIZE + 1];
    for (int shape = 0; shape < numbers.length; shape++) {
      shapes[shape >>> 6] |= (accepted.get(numbers[shape]) ? 1L : 0) << shape;
    }
    return BitSet.valueOf(shapes);
  }

  private static CompiledPredicate shapes(SegmentTables tables, Predicate<SpanShape> accepts) {
    BitSet accepted = new BitSet();
    for (int i = 0; i < tables.shapes().size(); i++) {
      if (accepts.test(tables.shapes().get(i))) {
        accepted.set(i);
      }
    }
    return new ShapePredicate(accepted, tables.shapes().size());
  }

  private static BitSet rows(long[] values, LongPredicate accepts) {
    BitSet rows = new BitSet(values.length);
    for (int row = 0; row < values.length; row++) {
      if (accepts.test(values[row])) {
        rows.set(row);
      }
    }
    return rows;
  }

  private static CompiledPredicate attribute(OnAttribute test, SegmentTables tables) {
    List<CompiledPredicate> parts = new ArrayList<>();
    if (test.places().contains(Place.RESOURCE)) {
      parts.add(resources(tables, resource -> test.test(resource.attributes())));
    }
    if (test.places().contains(Place.SCOPE)
        && tables.scopes().stream().anyMatch(scope -> test.test(scope.attributes()))) {
      parts.add(shapes(tables, shape -> test.test(shape.scope().attributes())));
    }
    for (int number = 0; number < tables.columns().size(); number++) {
      Column column = tables.columns().get(number);
      if (column.key().equals(test.key()) && test.places().contains(column.place())) {
        parts.add(ColumnPredicate.of(number, column, test, tables));
      }
    }
    return new AnyOf(parts);
  }

  record ShapePredicate(BitSet shapes, int of) implements CompiledPredicate {
    @Override
    public BitSet rows(Block block) {
      if (shapes.nextClearBit(0) == of) {
        BitSet rows = new BitSet(block.rows());
        rows.set(0, block.rows());
        return rows;
      }
      long[] rowShapes = block.numbers(Section.SHAPES);
      long[] accepted = Arrays.copyOf(shapes.toLongArray(), of / Long.SIZE + 1);
      long[] rows = new long[rowShapes.length / Long.SIZE + 1];
      // Without a branch, which the processor could not predict.
      for (int row = 0; row < rowShapes.length; row++) {
        int shape = (int) rowShapes[row];
        rows[row >>> 6] |= (accepted[shape >>> 6] >>> shape & 1) << row;
      }
      return BitSet.valueOf(rows);
    }

    @Override
    public boolean matchesNothing() {
      return shapes.isEmpty();
    }

    @Override
    public Optional<BitSet> matchingShapes(int count) {
      return Optional.of(shapes.get(0, count));
    }
  }

  record AllOf(List<CompiledPredicate> parts) implements CompiledPredicate {
    @Override
    public BitSet rows(Block block) {
      BitSet rows = new BitSet(block.rows());
      rows.set(0, block.rows());
      for (CompiledPredicate part : parts) {
        if (rows.isEmpty()) {
          return rows;
        }
        rows.and(part.rows(block));
      }
      return rows;
    }

    @Override
    public boolean matchesNothing() {
      return parts.stream().anyMatch(CompiledPredicate::matchesNothing);
    }

    @Override
    public Optional<BitSet> matchingShapes(int count) {
      return combine(parts, count, true, BitSet::and);
    }

    @Override
    public BitSet possibleShapes(int count) {
      BitSet shapes = new BitSet();
      shapes.set(0, count);
      parts.forEach(part -> shapes.and(part.possibleShapes(count)));
      return shapes;
    }

    @Override
    public boolean mayMatch(StringBloomFilter texts) {
      for (CompiledPredicate part : parts) {
        if (!part.mayMatch(texts)) {
          return false;
        }
      }
      return true;
    }
  }

  record AnyOf(List<CompiledPredicate> parts) implements CompiledPredicate {
    public AnyOf {
      parts = parts.stream().filter(part -> !part.matchesNothing()).toList();
    }

    @Override
    public BitSet rows(Block block) {
      BitSet rows = new BitSet(block.rows());
      for (CompiledPredicate part : parts) {
        rows.or(part.rows(block));
      }
      return rows;
    }

    @Override
    public boolean matchesNothing() {
      return parts.isEmpty();
    }

    @Override
    public Optional<BitSet> matchingShapes(int count) {
      return combine(parts, count, false, BitSet::or);
    }

    @Override
    public BitSet possibleShapes(int count) {
      BitSet shapes = new BitSet();
      parts.forEach(part -> shapes.or(part.possibleShapes(count)));
      return shapes;
    }

    @Override
    public boolean mayMatch(StringBloomFilter texts) {
      for (CompiledPredicate part : parts) {
        if (part.mayMatch(texts)) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Tests the values of one column.
   *
   * @param hashes the hashes of all accepted strings; empty if they are not known
   * @param occurrences how often each layout has the column, or each shape of events and links
   */
  record ColumnPredicate(
      int number,
      Column column,
      Predicate<AttributeValue> accepts,
      List<Long> hashes,
      List<Integer> occurrences,
      SegmentTables tables)
      implements CompiledPredicate {
    static ColumnPredicate of(int number, Column column, OnAttribute test, SegmentTables tables) {
      List<Integer> occurrences = new ArrayList<>();
      if (column.place() == Place.SPAN) {
        tables.layouts().forEach(layout -> occurrences.add(Collections.frequency(layout, number)));
      } else {
        tables
            .eventShapes()
            .forEach(shape -> occurrences.add(Collections.frequency(shape.columns(), number)));
      }
      List<Long> hashes =
          column.type() == Column.Type.STRING && test.bound() instanceof ValueBound.TextIn in
              ? in.texts().stream().map(text -> StringBloomFilter.hash(column.key(), text)).toList()
              : List.of();
      return new ColumnPredicate(number, column, test.accepts(), hashes, occurrences, tables);
    }

    @Override
    public BitSet possibleShapes(int count) {
      if (column.place() != Place.SPAN) {
        return CompiledPredicate.super.possibleShapes(count);
      }
      BitSet layouts = new BitSet();
      for (int layout = 0; layout < occurrences.size(); layout++) {
        layouts.set(layout, occurrences.get(layout) > 0);
      }
      return shapesWith(tables.layoutOfShape(), layouts);
    }

    @Override
    public boolean mayMatch(StringBloomFilter texts) {
      return hashes.isEmpty() || hashes.stream().anyMatch(texts::mayContain);
    }

    @Override
    public BitSet rows(Block block) {
      BitSet rows = new BitSet(block.rows());
      if (column.type() == Column.Type.EMPTY) {
        // Empty values are not stored: all match or none.
        if (accepts.test(column.value(0))) {
          mark(block, index -> true, rows);
        }
        return rows;
      }
      BitSet values = values(block);
      if (!values.isEmpty()) {
        mark(block, values::get, rows);
      }
      return rows;
    }

    /** Sets the rows whose span, events or links have a value with an accepted index. */
    private void mark(Block block, IntPredicate values, BitSet rows) {
      boolean isSpan = column.place() == Place.SPAN;
      boolean isEvent = column.place() == Place.EVENT;
      int trait = isEvent ? SpanShape.HAS_EVENTS : SpanShape.HAS_LINKS;
      long[] shapes =
          block.numbers(
              isSpan ? Section.SHAPES : isEvent ? Section.EVENT_SHAPES : Section.LINK_SHAPES);
      long[] counts =
          isSpan ? shapes : block.numbers(isEvent ? Section.EVENT_COUNTS : Section.LINK_COUNTS);
      int nextCount = 0;
      int nextShape = 0;
      int nextValue = 0;
      for (int row = 0; row < block.rows(); row++) {
        long parts = isSpan ? 1 : block.shape(row).has(trait) ? counts[nextCount++] : 0;
        for (; parts > 0; parts--) {
          int layout = isSpan ? block.layouts()[row] : (int) shapes[nextShape++];
          for (int left = occurrences.get(layout); left > 0; left--) {
            if (values.test(nextValue++)) {
              rows.set(row);
            }
          }
        }
      }
    }

    /** The accepted values, by their index in the column. */
    private BitSet values(Block block) {
      BitSet accepted = new BitSet();
      int section = Section.FIRST_COLUMN + number;
      if (!block.has(section)) {
        return accepted;
      } else if (column.type().isString()) {
        matchStrings(block.texts(section), accepted);
      } else {
        matchNumbers(block.numbers(section), accepted);
      }
      return accepted;
    }

    private void matchStrings(StringColumn texts, BitSet accepted) {
      BitSet entries = new BitSet();
      for (int i = 0; i < texts.entries().size(); i++) {
        entries.set(i, accepts.test(column.value(texts.entries().get(i))));
      }
      if (!entries.isEmpty()) {
        long[] codes = texts.codes();
        for (int i = 0; i < codes.length; i++) {
          accepted.set(i, entries.get((int) codes[i]));
        }
      }
    }

    private void matchNumbers(long[] numbers, BitSet accepted) {
      for (int i = 0; i < numbers.length; i++) {
        // Values often repeat.
        boolean isRepeated = i > 0 && numbers[i] == numbers[i - 1];
        accepted.set(i, isRepeated ? accepted.get(i - 1) : accepts.test(column.value(numbers[i])));
      }
    }
  }
}
