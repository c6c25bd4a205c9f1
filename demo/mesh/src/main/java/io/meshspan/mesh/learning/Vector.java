package io.meshspan.mesh.learning;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** A vector of doubles: the input or the weights of a model. Immutable. */
public final class Vector {
  private final double[] values;

  private Vector(double[] values) {
    this.values = values;
  }

  public static Vector of(double... values) {
    return new Vector(values.clone());
  }

  public static Vector zeros(int size) {
    return new Vector(new double[size]);
  }

  /**
   * Decodes the result of {@link #toBytes()}.
   *
   * @throws IllegalArgumentException if the length is not a multiple of 8
   */
  public static Vector fromBytes(byte[] bytes) {
    if (bytes.length % Double.BYTES != 0) {
      throw new IllegalArgumentException("length must be a multiple of 8, got " + bytes.length);
    }
    double[] values = new double[bytes.length / Double.BYTES];
    ByteBuffer.wrap(bytes).asDoubleBuffer().get(values);
    return new Vector(values);
  }

  /** IEEE 754 doubles, big-endian. */
  public byte[] toBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(values.length * Double.BYTES);
    bytes.asDoubleBuffer().put(values);
    return bytes.array();
  }

  /** The SHA-256 digest of {@link #toBytes()}, as {@code sha256:} and 64 hexadecimal digits. */
  public String hash() {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(toBytes());
      return "sha256:" + HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  public int size() {
    return values.length;
  }

  public double at(int index) {
    return values[index];
  }

  /** The dot product. */
  public double dot(Vector other) {
    checkSize(other);
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      sum += values[i] * other.values[i];
    }
    return sum;
  }

  /** This vector plus a multiple of the other. */
  public Vector plus(double times, Vector other) {
    checkSize(other);
    double[] sum = values.clone();
    for (int i = 0; i < sum.length; i++) {
      sum[i] += times * other.values[i];
    }
    return new Vector(sum);
  }

  /** The Euclidean distance. */
  public double distanceTo(Vector other) {
    Vector difference = plus(-1, other);
    return Math.sqrt(difference.dot(difference));
  }

  /** The largest absolute value; NaN if there is a NaN. */
  public double maxMagnitude() {
    double largest = 0;
    for (double value : values) {
      largest = Math.max(largest, Math.abs(value));
    }
    return largest;
  }

  private void checkSize(Vector other) {
    if (other.values.length != values.length) {
      throw new IllegalArgumentException(
          "sizes differ: " + values.length + " and " + other.values.length);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Vector vector && Arrays.equals(values, vector.values);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    return Arrays.toString(values);
  }
}
