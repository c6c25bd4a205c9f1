package io.meshspan.mesh.ebpf;

/**
 * An eBPF instruction (RFC 9669 §3).
 *
 * @param target number of the destination register
 * @param source number of the source register
 * @param offset in instructions or bytes
 */
record Instruction(int opcode, int target, int source, short offset, int immediate) {
  // Instruction classes, the lowest three bits of an opcode
  static final int LD = 0x00;
  static final int LDX = 0x01;
  static final int ST = 0x02;
  static final int STX = 0x03;
  static final int ALU = 0x04;
  static final int JMP = 0x05;
  static final int JMP32 = 0x06;
  static final int ALU64 = 0x07;

  static final int LOAD_IMMEDIATE_64 = 0x18;
  static final int ATOMIC = 0xc0;
  static final int MEMORY = 0x60;

  // Jump operations, the upper four bits
  static final int ALWAYS = 0x00;
  static final int CALL = 0x80;
  static final int EXIT = 0x90;

  /** Source of a 64-bit immediate that is the index of a map. */
  static final int MAP_REFERENCE = 1;

  private static final int REGISTER_BITS = 4;

  static Instruction decode(long bits) {
    return new Instruction(
        (int) (bits & 0xff),
        (int) (bits >> 8 & 0xf),
        (int) (bits >> (8 + REGISTER_BITS) & 0xf),
        (short) (bits >> Short.SIZE),
        (int) (bits >> Integer.SIZE));
  }

  int instructionClass() {
    return opcode & 0x07;
  }

  /** The operation of an arithmetic or jump instruction. */
  int operation() {
    return opcode & 0xf0;
  }

  boolean takesRegister() {
    return (opcode & 0x08) != 0;
  }

  int mode() {
    return opcode & 0xe0;
  }

  /** Number of bytes that a load or store moves. */
  int size() {
    return switch (opcode & 0x18) {
      case 0x00 -> Integer.BYTES;
      case 0x08 -> Short.BYTES;
      case 0x10 -> Byte.BYTES;
      default -> Long.BYTES;
    };
  }

  boolean isExit() {
    return instructionClass() == JMP && operation() == EXIT;
  }
}
