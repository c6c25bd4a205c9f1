package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The values of one key in the rows of a block, read in ascending order. */
final class AttributeRows {
  private static final int NONE = -1;

  private final SegmentTables tables;
  // The columns of the key. For each layout: the first of them that it has, and how often it has
  // each.
  private final List<Integer> columns = new ArrayList<>();
  private final int[] columnOf;
  private final int[][] timesOf;

  private final int[] next;
  private final List<List<Optional<AttributeValue>>> entries = new ArrayList<>();
  private Block block;
  private int[] layouts = {};
  private int row;

  AttributeRows(String key, SegmentTables tables) {
    this.tables = tables;
    for (int number = 0; number < tables.columns().size(); number++) {
      Column column = tables.columns().get(number);
      if (column.place() == Place.SPAN && column.key().equals(key)) {
        columns.add(number);
        entries.add(List.of());
      }
    }
    next = new int[columns.size()];
    columnOf = new int[tables.layouts().size()];
    timesOf = new int[tables.layouts().size()][];
    Arrays.fill(columnOf, NONE);
    for (int layout = 0; layout < columnOf.length; layout++) {
      for (int number : tables.layouts().get(layout)) {
        int column = columns.indexOf(number);
        if (column != NONE) {
          add(column, layout);
        }
      }
    }
  }

  private void add(int column, int layout) {
    if (columnOf[layout] == NONE) {
      columnOf[layout] = column;
      timesOf[layout] = new int[columns.size()];
    }
    timesOf[layout][column]++;
  }

  void enter(Block entered) {
    block = entered;
    layouts = entered.layouts();
    row = 0;
    Arrays.fill(next, 0);
    for (int i = 0; i < entries.size(); i++) {
      entries.set(i, List.of());
    }
  }

  /** Numbers the values of some rows of a block. The result is indexed by row. */
  int[] numbers(Block of, BitSet rows, ToIntFunction<Optional<AttributeValue>> numbering) {
    enter(of);
    int[] numbers = new int[layouts.length];
    Arrays.fill(numbers, numbering.applyAsInt(Optional.empty()));
    for (int which = 0; which < next.length; which++) {
      number(which, rows, numbering, numbers);
    }
    return numbers;
  }

  /** Numbers the rows whose value is in one column. Each distinct value is decoded once. */
  private void number(
      int which, BitSet rows, ToIntFunction<Optional<AttributeValue>> numbering, int[] into) {
    long[] stored = stored(which);
    LongNumbers distinct = new LongNumbers();
    LongList numbers = new LongList();
    int index = 0;
    for (int at = 0; at < layouts.length; at++) {
      int[] times = timesOf[layouts[at]];
      if (times == null) {
        continue;
      }
      if (columnOf[layouts[at]] == which && rows.get(at)) {
        int seen = distinct.of(stored.length == 0 ? 0 : stored[index]);
        if (seen == numbers.size()) {
          numbers.add(numbering.applyAsInt(value(which, index)));
        }
        into[at] = (int) numbers.get(seen);
      }
      index += times[which];
    }
  }

  /**
   * A number for each value of a column, which is equal for equal values; none for empty values.
   */
  private long[] stored(int which) {
    Column.Type type = tables.columns().get(columns.get(which)).type();
    int section = Section.FIRST_COLUMN + columns.get(which);
    return type.isText() ? block.texts(section).codes() : block.numbers(section);
  }

  /** The value at a row, which must not precede the one of the last call. */
  Optional<AttributeValue> at(int target) {
    for (; row < target; row++) {
      int[] times = timesOf[layouts[row]];
      if (times != null) {
        for (int i = 0; i < next.length; i++) {
          next[i] += times[i];
        }
      }
    }
    int column = columnOf[layouts[target]];
    return column == NONE ? Optional.empty() : value(column, next[column]);
  }

  private Optional<AttributeValue> value(int which, int index) {
    Column column = tables.columns().get(columns.get(which));
    int section = Section.FIRST_COLUMN + columns.get(which);
    if (!column.type().isText()) {
      long number = column.type() == Column.Type.EMPTY ? 0 : block.numbers(section)[index];
      return Optional.of(column.value(number));
    }
    StringColumn texts = block.texts(section);
    if (entries.get(which).isEmpty()) {
      // Many rows share few distinct strings.
      entries.set(
          which, texts.entries().stream().map(text -> Optional.of(column.value(text))).toList());
    }
    return entries.get(which).get((int) texts.codes()[index]);
  }
}
