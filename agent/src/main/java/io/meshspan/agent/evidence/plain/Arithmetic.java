package io.meshspan.agent.evidence.plain;

import net.bytebuddy.jar.asm.Opcodes;

/** The JVM's instructions on numbers. Their opcodes come in groups: int, long, float, double. */
final class Arithmetic {
  private static final String TYPES = "IJFD";

  /** The results of the opcodes from I2L to D2F. */
  private static final String CONVERSIONS = "JFDIFDIJDIJF";

  private Arithmetic() {}

  /** For the opcodes from IADD to DREM. */
  static Object combine(int opcode, Number left, Number right) {
    int type = (opcode - Opcodes.IADD) % TYPES.length();
    long a = left.longValue();
    long b = right.longValue();
    double x = left.doubleValue();
    double y = right.doubleValue();
    boolean isWhole = type < TYPES.indexOf('F');
    Number result =
        switch (opcode - type) {
          case Opcodes.IADD -> isWhole ? (Number) (a + b) : (Number) (x + y);
          case Opcodes.ISUB -> isWhole ? (Number) (a - b) : (Number) (x - y);
          case Opcodes.IMUL -> isWhole ? (Number) (a * b) : (Number) (x * y);
          case Opcodes.IDIV -> isWhole ? (Number) (a / b) : (Number) (x / y);
          default -> isWhole ? (Number) (a % b) : (Number) (x % y);
        };
    return as(TYPES.charAt(type), result);
  }

  /** For the opcodes from I2L to D2F. */
  static Object convert(int opcode, Number value) {
    return as(CONVERSIONS.charAt(opcode - Opcodes.I2L), value);
  }

  /** For the opcodes from LCMP to DCMPG. */
  static int compare(int opcode, Number left, Number right) {
    if (opcode == Opcodes.LCMP) {
      return Long.compare(left.longValue(), right.longValue());
    }
    double x = left.doubleValue();
    double y = right.doubleValue();
    int unordered = opcode == Opcodes.FCMPG || opcode == Opcodes.DCMPG ? 1 : -1;
    return x < y ? -1 : x > y ? 1 : x == y ? 0 : unordered;
  }

  /** For the opcodes from IFEQ to IFLE. */
  static boolean holds(int opcode, int left, int right) {
    return switch (opcode) {
      case Opcodes.IFEQ -> left == right;
      case Opcodes.IFNE -> left != right;
      case Opcodes.IFLT -> left < right;
      case Opcodes.IFGE -> left >= right;
      case Opcodes.IFGT -> left > right;
      default -> left <= right;
    };
  }

  /** Converts to the type with this descriptor. */
  static Object as(char type, Number value) {
    return switch (type) {
      case 'Z' -> Boolean.valueOf(value.intValue() != 0);
      case 'S' -> Short.valueOf(value.shortValue());
      case 'J' -> Long.valueOf(value.longValue());
      case 'F' -> Float.valueOf(value.floatValue());
      case 'D' -> Double.valueOf(value.doubleValue());
      default -> Integer.valueOf(value.intValue());
    };
  }

  /** On the JVM's stack, a boolean, a byte and a short are an int. */
  static Object widen(char type, Object value) {
    return switch (type) {
      case 'Z' -> (boolean) value ? 1 : 0;
      case 'B', 'S' -> ((Number) value).intValue();
      default -> value;
    };
  }
}
