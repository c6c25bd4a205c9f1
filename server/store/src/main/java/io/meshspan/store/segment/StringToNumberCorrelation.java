package io.meshspan.store.segment;

import java.util.Arrays;

/**
 * Predicts numbers from the strings of another column: the name of a thread nearly always
 * determines its id. The prediction is the first number with the same string and resource, since
 * two processes may have threads of the same name, and 0 for that first one. Only the differences
 * are stored.
 *
 * <p>Source: H. Liu, M. Stoian, A. van Renen, A. Kipf, Corra: correlation-aware column compression,
 * 2024.
 */
final class StringToNumberCorrelation {
  private static final int ITSELF = -1;
  private static final int CACHED_SHAPES = 512;

  // For each number, the index of the one that predicts it.
  private final int[] firstAlike;

  /**
   * Correlates two columns of the same length.
   *
   * @param strings equal numbers for equal strings
   * @param resources of the rows with the numbers
   */
  StringToNumberCorrelation(long[] strings, int[] resources) {
    firstAlike = new int[strings.length];
    // Open addressing: the first index of each pair, plus one.
    int[] firsts = new int[Integer.highestOneBit(strings.length + 1) << 2];
    int mask = firsts.length - 1;
    for (int i = 0; i < strings.length; i++) {
      long pair = (strings[i] << 20) ^ resources[i];
      int slot = (int) ((pair * 0x9E3779B97F4A7C15L) >>> 40) & mask;
      while (firsts[slot] != 0
          && (strings[firsts[slot] - 1] != strings[i]
              || resources[firsts[slot] - 1] != resources[i])) {
        slot = (slot + 1) & mask;
      }
      firstAlike[i] = firsts[slot] - 1;
      if (firsts[slot] == 0) {
        firsts[slot] = i + 1;
      }
    }
  }

  /** The differences between numbers and their predictions. */
  long[] differences(long[] numbers) {
    long[] differences = new long[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      differences[i] = numbers[i] - (firstAlike[i] == ITSELF ? 0 : numbers[firstAlike[i]]);
    }
    return differences;
  }

  /** Turns differences into numbers, in place. */
  void restore(long[] differences) {
    for (int i = 0; i < differences.length; i++) {
      differences[i] += firstAlike[i] == ITSELF ? 0 : differences[firstAlike[i]];
    }
  }

  /** The shapes of a segment that is being written or read. */
  interface Shapes {
    /** How often a shape has a column. */
    int occurrences(int shape, int column);

    int resourceOf(int shape);
  }

  /**
   * The resource of each value of a column.
   *
   * @param shapes of the block's rows
   * @param count of the values
   */
  static int[] resources(long[] shapes, int column, int count, Shapes known) {
    int[] resources = new int[count];
    int next = 0;
    // The occurrences of the shapes that were seen last.
    int[] cachedShapes = new int[CACHED_SHAPES];
    int[] cachedTimes = new int[CACHED_SHAPES];
    Arrays.fill(cachedShapes, -1);
    for (int row = 0; row < shapes.length; row++) {
      int shape = (int) shapes[row];
      int slot = shape & (CACHED_SHAPES - 1);
      if (cachedShapes[slot] != shape) {
        cachedShapes[slot] = shape;
        // Shortcut for attributes that every span has.
        cachedTimes[slot] = count == shapes.length ? 1 : known.occurrences(shape, column);
      }
      for (int left = cachedTimes[slot]; left > 0; left--) {
        resources[next++] = known.resourceOf(shape);
      }
    }
    return resources;
  }
}
