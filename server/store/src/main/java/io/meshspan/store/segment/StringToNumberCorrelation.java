package io.meshspan.store.segment;

import java.util.Arrays;

/**
 * Predicts an integer column from a string column, so that only the residuals are stored. For
 * example, a thread's name nearly always determines its id. The prediction is the first value with
 * the same string and resource, or 0 for that first value. The resource matters because two
 * processes may have threads of the same name.
 *
 * <p>Source: H. Liu, M. Stoian, A. van Renen, A. Kipf, Corra: correlation-aware column compression,
 * 2024.
 */
final class StringToNumberCorrelation {
  private static final int NO_PREDICTOR = -1;
  private static final int CACHED_SHAPES = 512;

  // For each number, the index of the one that predicts it.
  private final int[] predictors;

  /**
   * Correlates two columns of the same length.
   *
   * @param strings the dictionary codes of the string column
   * @param resources the resource number for each value
   */
  StringToNumberCorrelation(long[] strings, int[] resources) {
    predictors = new int[strings.length];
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
      predictors[i] = firsts[slot] - 1;
      if (firsts[slot] == 0) {
        firsts[slot] = i + 1;
      }
    }
  }

  /** Returns each value minus its prediction. */
  long[] differences(long[] numbers) {
    long[] differences = new long[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      differences[i] = numbers[i] - (predictors[i] == NO_PREDICTOR ? 0 : numbers[predictors[i]]);
    }
    return differences;
  }

  /** Restores the values from their residuals, in place. */
  void restore(long[] differences) {
    for (int i = 0; i < differences.length; i++) {
      differences[i] += predictors[i] == NO_PREDICTOR ? 0 : differences[predictors[i]];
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
   * @param shapes the shape of each row of the block
   * @param count the number of values in the column
   */
  static int[] resources(long[] shapes, int column, int count, Shapes known) {
    int[] resources = new int[count];
    int next = 0;
    // A direct-mapped cache of how often each shape has the column.
    int[] cachedShapes = new int[CACHED_SHAPES];
    int[] cachedOccurrences = new int[CACHED_SHAPES];
    Arrays.fill(cachedShapes, -1);
    for (int row = 0; row < shapes.length; row++) {
      int shape = (int) shapes[row];
      int slot = shape & (CACHED_SHAPES - 1);
      if (cachedShapes[slot] != shape) {
        cachedShapes[slot] = shape;
        // Shortcut for attributes that every span has.
        cachedOccurrences[slot] = count == shapes.length ? 1 : known.occurrences(shape, column);
      }
      for (int left = cachedOccurrences[slot]; left > 0; left--) {
        resources[next++] = known.resourceOf(shape);
      }
    }
    return resources;
  }
}
