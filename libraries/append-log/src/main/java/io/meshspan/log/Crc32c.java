package io.meshspan.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Arithmetic on CRC-32C checksums. */
final class Crc32c {
  /** The polynomial without its highest term; the highest bit is the coefficient of x^0. */
  private static final int POLYNOMIAL = 0x82F63B78;

  /** x^(8 * 2^i) modulo the polynomial: multiplying by it appends 2^i zero bytes. */
  private static final int[] ZEROES = new int[31];

  static {
    ZEROES[0] = 1 << 23;
    for (int i = 1; i < ZEROES.length; i++) {
      ZEROES[i] = multiply(ZEROES[i - 1], ZEROES[i - 1]);
    }
  }

  private Crc32c() {}

  static int of(ByteBuffer data) {
    CRC32C checksum = new CRC32C();
    checksum.update(data);
    return (int) checksum.getValue();
  }

  /**
   * The checksum of two parts together, from that of each. Given that of the first and that of both
   * together, it is the checksum of the second.
   *
   * @param length of the second part in bytes
   */
  static int combine(int first, int second, int length) {
    int shifted = first;
    for (int i = 0; length >>> i != 0; i++) {
      if (((length >>> i) & 1) != 0) {
        shifted = multiply(shifted, ZEROES[i]);
      }
    }
    return shifted ^ second;
  }

  /** The product of two polynomials over GF(2), modulo {@link #POLYNOMIAL}. */
  private static int multiply(int a, int b) {
    int product = 0;
    int shifted = b;
    for (int rest = a; rest != 0; rest <<= 1) {
      product ^= shifted & (rest >> 31);
      shifted = (shifted >>> 1) ^ (POLYNOMIAL & -(shifted & 1));
    }
    return product;
  }
}
