package io.meshspan.demo.load.mesh;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Random values with the distributions of real systems. The same seed gives the same sequence on
 * every JVM. Not thread-safe.
 */
final class RandomSource {
  private static final char[] HEX = "0123456789abcdef".toCharArray();
  private static final int FACTORS = 4_096;
  private static final double[] LOG_NORMAL = logNormal();

  private final SplittableRandom random;

  RandomSource(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns true with this probability, 0 to 1. */
  boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  /** An integer from {@code min} to {@code max}, both inclusive. */
  int between(int min, int max) {
    return min + random.nextInt(max - min + 1);
  }

  /** From 0 (inclusive) to 1 (exclusive). */
  double share() {
    return random.nextDouble();
  }

  long number() {
    return random.nextLong();
  }

  /** A duration: log-normal around the median, with a long tail. */
  long nanosAround(long median) {
    double factor = LOG_NORMAL[random.nextInt(FACTORS)];
    if (random.nextInt(100) == 0) {
      factor *= 4 + 16 * random.nextDouble();
    }
    return Math.max(1, (long) (median * factor));
  }

  /** A size or a count: log-normal around the median, at least 1. */
  long around(long median) {
    return Math.max(1, (long) (median * LOG_NORMAL[random.nextInt(FACTORS)]));
  }

  <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  <T> T oneOf(ZipfDistribution<T> values) {
    return values.at(random.nextDouble());
  }

  /** {@code 0x} and 64 digits. */
  String hash() {
    return hex("0x", 64);
  }

  /** Addresses of contracts or accounts. */
  List<String> addresses(int count) {
    return IntStream.range(0, count).mapToObj(i -> hex("0x", 40)).toList();
  }

  /** The prefix and this many hexadecimal digits. */
  String hex(String prefix, int digits) {
    char[] text = new char[prefix.length() + digits];
    prefix.getChars(0, prefix.length(), text, 0);
    int bits = 0;
    for (int i = 0; i < digits; i++) {
      if (i % 8 == 0) {
        bits = random.nextInt();
      }
      text[prefix.length() + i] = HEX[bits & 15];
      bits >>>= 4;
    }
    return new String(text);
  }

  private static double[] logNormal() {
    SplittableRandom fixed = new SplittableRandom(1);
    double[] factors = new double[FACTORS];
    for (int i = 0; i < FACTORS; i++) {
      double normal = -6;
      for (int k = 0; k < 12; k++) { // a sum of twelve is close to normal
        normal += fixed.nextDouble();
      }
      factors[i] = StrictMath.exp(0.6 * normal); // Math.exp may differ between machines
    }
    return factors;
  }
}
