package io.meshspan.mesh.bytes;

import java.util.Arrays;
import java.util.HexFormat;

/** An immutable byte sequence. */
public final class Bytes {
  private static final Bytes NONE = new Bytes(new byte[0]);

  private final byte[] content;

  private Bytes(byte[] content) {
    this.content = content;
  }

  public static Bytes empty() {
    return NONE;
  }

  /** Copies an array. */
  public static Bytes of(byte[] array) {
    return array.length == 0 ? NONE : new Bytes(array.clone());
  }

  /**
   * Parses hexadecimal digits with an optional prefix 0x.
   *
   * @throws IllegalArgumentException if the text is not hexadecimal
   */
  public static Bytes fromHex(String hex) {
    return new Bytes(HexFormat.of().parseHex(hex.startsWith("0x") ? hex.substring(2) : hex));
  }

  public Bytes concat(Bytes others) {
    byte[] all = Arrays.copyOf(content, content.length + others.content.length);
    System.arraycopy(others.content, 0, all, content.length, others.content.length);
    return new Bytes(all);
  }

  public boolean startsWith(Bytes others) {
    return content.length >= others.content.length
        && Arrays.equals(
            content, 0, others.content.length, others.content, 0, others.content.length);
  }

  /** Returns the bytes from one position (inclusive) to another (exclusive). */
  public Bytes slice(int from, int to) {
    return new Bytes(Arrays.copyOfRange(content, from, to));
  }

  public int size() {
    return content.length;
  }

  public boolean isEmpty() {
    return content.length == 0;
  }

  /** Returns a copy. */
  public byte[] toArray() {
    return content.clone();
  }

  /** Returns lower-case hexadecimal digits without prefix. */
  public String hex() {
    return HexFormat.of().formatHex(content);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return content.length <= 40 ? "0x" + hex() : content.length + " bytes";
  }
}
