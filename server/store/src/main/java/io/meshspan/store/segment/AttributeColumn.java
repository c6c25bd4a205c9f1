package io.meshspan.store.segment;

import io.meshspan.store.model.Attribute;
import java.util.List;

/** The attributes in one column of a block. Not thread-safe. */
final class AttributeColumn {
  private final Column column;

  /** Numbers, or indexes into the strings. */
  private final long[] values;

  private final List<String> strings;
  private final Attribute[] ofStrings;

  AttributeColumn(Block block, int number) {
    int section = Section.FIRST_COLUMN + number;
    column = block.tables().columns().get(number);
    boolean isString = column.type().isString();
    values = isString ? block.texts(section).codes() : block.numbers(section);
    strings = isString ? block.texts(section).entries() : List.of();
    ofStrings = new Attribute[strings.size()];
  }

  Attribute get(int index) {
    if (!column.type().isString()) {
      return new Attribute(
          column.key(), column.value(column.type() == Column.Type.EMPTY ? 0 : values[index]));
    }
    int code = (int) values[index];
    if (ofStrings[code] == null) {
      ofStrings[code] = new Attribute(column.key(), column.value(strings.get(code)));
    }
    return ofStrings[code];
  }
}
