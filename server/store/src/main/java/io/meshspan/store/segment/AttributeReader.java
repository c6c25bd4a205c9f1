package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Reads the values of one span attribute from a block, in ascending row order. */
final class AttributeReader {
  private static final int NONE = -1;

  /** Bounds the cache of lists, which takes up to ten bytes for each. */
  private static final int MAX_PARSED_CHARACTERS = 1 << 18;

  private final SegmentTables tables;
  // A key has one column per value type. By layout, columnOf is the first of these columns that
  // occurs. By column and layout, occurrences counts them.
  private final List<Integer> columns = new ArrayList<>();
  private final int[] columnOf;
  private final int[][] occurrences;

  private final int[] next;
  private final List<List<Optional<AttributeValue>>> entries = new ArrayList<>();

  /** Lists that recur in many blocks are parsed once. By {@link StringColumn#references}. */
  private final Map<Long, AttributeValue> sharedLists = new HashMap<>();

  private Block block;
  private int[] layouts = {};
  private int row;
  private long parsedCharacters;

  AttributeReader(String key, SegmentTables tables) {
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
    occurrences = new int[columns.size()][columnOf.length];
    Arrays.fill(columnOf, NONE);
    for (int layout = 0; layout < columnOf.length; layout++) {
      for (int number : tables.layouts().get(layout)) {
        int column = columns.indexOf(number);
        if (column != NONE) {
          columnOf[layout] = columnOf[layout] == NONE ? column : columnOf[layout];
          occurrences[column][layout]++;
        }
      }
    }
  }

  void setBlock(Block newBlock) {
    block = newBlock;
    layouts = newBlock.layouts();
    row = 0;
    Arrays.fill(next, 0);
    for (int i = 0; i < entries.size(); i++) {
      entries.set(i, List.of());
    }
  }

  /** Maps the values of the given rows to ids. The result is indexed by row. */
  int[] numbers(Block of, BitSet rows, ToIntFunction<Optional<AttributeValue>> idOf) {
    setBlock(of);
    int[] numbers = new int[layouts.length];
    Arrays.fill(numbers, idOf.applyAsInt(Optional.empty()));
    for (int columnIndex = 0; columnIndex < next.length; columnIndex++) {
      number(columnIndex, rows, idOf, numbers);
    }
    return numbers;
  }

  /** Whether any span of the segment has the attribute. */
  boolean hasColumn() {
    return !columns.isEmpty();
  }

  /** Assigns ids to the rows whose value is in one column. Each distinct value is decoded once. */
  private void number(
      int columnIndex, BitSet rows, ToIntFunction<Optional<AttributeValue>> idOf, int[] into) {
    long[] codesOf = codesOf(columnIndex);
    LongDictionary distinct = new LongDictionary();
    LongList numbers = new LongList();
    int[] counts = occurrences[columnIndex];
    int index = 0;
    for (int at = 0; at < layouts.length; at++) {
      if (columnOf[layouts[at]] == columnIndex && rows.get(at)) {
        int seen = distinct.of(codesOf.length == 0 ? 0 : codesOf[index]);
        if (seen == numbers.size()) {
          numbers.add(idOf.applyAsInt(value(columnIndex, index)));
        }
        into[at] = (int) numbers.get(seen);
      }
      index += counts[layouts[at]];
    }
  }

  /** The raw numbers or dictionary codes of a column. The array is empty for the type EMPTY. */
  private long[] codesOf(int columnIndex) {
    Column.Type type = tables.columns().get(columns.get(columnIndex)).type();
    int section = Section.FIRST_COLUMN + columns.get(columnIndex);
    return type.isString() ? block.texts(section).codes() : block.numbers(section);
  }

  /** The value at a row, which must not precede the one of the last call. */
  Optional<AttributeValue> at(int target) {
    int column = columnOf[layouts[target]];
    if (column == NONE) {
      return Optional.empty();
    }
    for (int i = 0; i < next.length; i++) {
      int[] counts = occurrences[i];
      int index = next[i];
      for (int at = row; at < target; at++) {
        index += counts[layouts[at]];
      }
      next[i] = index;
    }
    row = target;
    return value(column, next[column]);
  }

  private Optional<AttributeValue> value(int columnIndex, int index) {
    Column column = tables.columns().get(columns.get(columnIndex));
    int section = Section.FIRST_COLUMN + columns.get(columnIndex);
    if (!column.type().isString()) {
      long number = column.type() == Column.Type.EMPTY ? 0 : block.numbers(section)[index];
      return Optional.of(column.value(number));
    }
    StringColumn texts = block.texts(section);
    if (entries.get(columnIndex).isEmpty()) {
      // Many rows share few distinct strings.
      entries.set(
          columnIndex,
          new LazyList<>(
              texts.entries().size(), entry -> Optional.of(decode(column, texts, entry))));
    }
    return entries.get(columnIndex).get((int) texts.codes()[index]);
  }

  private AttributeValue decode(Column column, StringColumn texts, int entry) {
    String text = texts.entries().get(entry);
    long reference = texts.references()[entry];
    if (reference == 0 || column.type() != Column.Type.NESTED) {
      return column.value(text);
    }
    AttributeValue value = sharedLists.get(reference);
    if (value == null) {
      value = column.value(text);
      if (parsedCharacters < MAX_PARSED_CHARACTERS) {
        parsedCharacters += text.length();
        sharedLists.put(reference, value);
      }
    }
    return value;
  }
}
