package io.meshspan.store.memtable;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A test of up to 64 neighboring rows at once. A call for each row would cost more than most tests
 * do.
 */
interface RowSelector {
  /**
   * Returns the candidates that pass.
   *
   * @param cursor is at any row of the group, and may move within it
   * @param candidates a bit for each row, from {@link Row#groupIndex} on
   */
  long select(Row cursor, long candidates);

  static RowSelector eachRow(Predicate<Row> test) {
    return (cursor, candidates) -> {
      long passed = 0;
      for (long rest = candidates; rest != 0; rest &= rest - 1) {
        passed |= test.test(cursor.atFirstOf(rest)) ? Long.lowestOneBit(rest) : 0;
      }
      return passed;
    };
  }

  /** Runs a test once for each distinct value of a column. */
  static RowSelector oncePer(Function<RowChunk, int[]> column, Predicate<Row> test) {
    return new RowSelector() {
      private byte[] outcomes = {}; // by value: 0 if untested, else -1 or 1

      @Override
      public long select(Row cursor, long candidates) {
        int[] values = column.apply(cursor.chunk);
        int first = cursor.groupIndex();
        long passed = 0;
        for (long rest = candidates; rest != 0; rest &= rest - 1) {
          int value = values[first + Long.numberOfTrailingZeros(rest)];
          if (value >= outcomes.length) {
            outcomes = Arrays.copyOf(outcomes, 2 * value + 1);
          }
          if (outcomes[value] == 0) {
            outcomes[value] = (byte) (test.test(cursor.atFirstOf(rest)) ? 1 : -1);
          }
          passed |= outcomes[value] > 0 ? Long.lowestOneBit(rest) : 0;
        }
        return passed;
      }
    };
  }

  static RowSelector allOf(List<RowSelector> parts) {
    return (cursor, candidates) -> {
      long passed = candidates;
      for (int i = 0; i < parts.size() && passed != 0; i++) {
        passed = parts.get(i).select(cursor, passed);
      }
      return passed;
    };
  }

  static RowSelector anyOf(List<RowSelector> parts) {
    return (cursor, candidates) -> {
      long passed = 0;
      for (int i = 0; i < parts.size() && passed != candidates; i++) {
        passed |= parts.get(i).select(cursor, candidates & ~passed);
      }
      return passed;
    };
  }
}
