package io.meshspan.mesh.ebpf;

import static io.meshspan.mesh.ebpf.Instruction.ALU;
import static io.meshspan.mesh.ebpf.Instruction.ALU64;
import static io.meshspan.mesh.ebpf.Instruction.JMP;
import static io.meshspan.mesh.ebpf.Instruction.JMP32;
import static io.meshspan.mesh.ebpf.Instruction.LD;
import static io.meshspan.mesh.ebpf.Instruction.LDX;
import static io.meshspan.mesh.ebpf.Instruction.ST;
import static io.meshspan.mesh.ebpf.Instruction.STX;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Verifies a program before its interpretation: instructions are known, registers are written
 * before they are read, jumps lead forward to an instruction, and every path ends with an exit. The
 * bounds of loads and stores are checked at run time.
 */
final class Verifier {
  private static final int REGISTERS = 11;
  private static final int FRAME = 10;
  private static final int CONTEXT_AND_FRAME = 1 << 1 | 1 << FRAME;
  private static final int ARGUMENTS = 0b111110;
  private static final int NOWHERE = -1;
  // The last of add, sub, mul, div, or, and, lsh, rsh, neg, mod, xor, mov, arsh
  private static final int LAST_ARITHMETIC = 0xc0;
  private static final int NEGATE = 0x80;
  private static final int MOVE = 0xb0;
  private static final Set<Integer> COMPARISONS =
      Set.of(0x10, 0x20, 0x30, 0x40, 0x50, 0x60, 0x70, 0xa0, 0xb0, 0xc0, 0xd0);

  private final Bytecode program;
  private final List<Instruction> instructions;
  // Bit mask of the written registers before each instruction; -1 if unreachable.
  private final int[] before;
  private final boolean[] isSecondHalf;
  private int at;

  private Verifier(Bytecode program) {
    this.program = program;
    this.instructions = program.instructions();
    this.before = new int[instructions.size() + 1];
    this.isSecondHalf = new boolean[instructions.size() + 1];
  }

  /**
   * Returns the program if it is valid.
   *
   * @throws MalformedProgramException with the first invalid instruction
   */
  static Bytecode verified(Bytecode program) {
    new Verifier(program).verify();
    return program;
  }

  private void verify() {
    Arrays.fill(before, NOWHERE);
    before[0] = CONTEXT_AND_FRAME;
    for (int i = 0; i < instructions.size(); i++) {
      if (instructions.get(i).opcode() == Instruction.LOAD_IMMEDIATE_64) {
        isSecondHalf[++i] = true;
      }
    }
    for (at = 0; at < instructions.size(); at++) {
      if (before[at] == NOWHERE) {
        continue; // unreachable, or the second half of a 64-bit immediate
      }
      step(instructions.get(at), before[at]);
    }
    if (before[instructions.size()] != NOWHERE) {
      throw new MalformedProgramException("the program can run past its end");
    }
  }

  private void step(Instruction it, int set) {
    require(it.target() < REGISTERS && it.source() < REGISTERS, "uses an unknown register");
    switch (it.instructionClass()) {
      case LD -> wide(it, set);
      case LDX -> {
        require(it.mode() == Instruction.MEMORY, "is not supported");
        reads(set, it.source());
        next(writes(set, it.target()));
      }
      case ST -> {
        require(it.mode() == Instruction.MEMORY, "is not supported");
        reads(set, it.target());
        next(set);
      }
      case STX -> {
        boolean isAtomicAdd =
            it.mode() == Instruction.ATOMIC && it.immediate() == 0 && it.size() >= Integer.BYTES;
        require(it.mode() == Instruction.MEMORY || isAtomicAdd, "is not supported");
        reads(set, it.target());
        reads(set, it.source());
        next(set);
      }
      case ALU, ALU64 -> arithmetic(it, set);
      case JMP, JMP32 -> jump(it, set);
      default -> throw wrong("is not supported");
    }
  }

  private void wide(Instruction it, int set) {
    require(it.opcode() == Instruction.LOAD_IMMEDIATE_64, "is not supported");
    require(at + 1 < instructions.size(), "lacks its second half");
    Instruction half = instructions.get(at + 1);
    require(half.opcode() == 0, "has an invalid second half");
    require(
        it.source() == 0
            || (it.source() == Instruction.MAP_REFERENCE
                && it.immediate() >= 0
                && it.immediate() < program.maps().size()),
        "uses an unknown map");
    flow(at + 2, writes(set, it.target()));
  }

  private void arithmetic(Instruction it, int set) {
    require(it.operation() <= LAST_ARITHMETIC && it.offset() == 0, "is not supported");
    if (it.takesRegister() && it.operation() != NEGATE) {
      reads(set, it.source());
    }
    if (it.operation() != MOVE) {
      reads(set, it.target());
    }
    next(writes(set, it.target()));
  }

  private void jump(Instruction it, int set) {
    boolean isWide = it.instructionClass() == JMP;
    if (isWide && it.operation() == Instruction.EXIT) {
      reads(set, 0);
      return;
    }
    if (isWide && it.operation() == Instruction.CALL) {
      require(it.source() == 0 && it.immediate() == Interpreter.LOOKUP, "calls an unknown helper");
      reads(set, 1);
      reads(set, 2);
      next((set & ~ARGUMENTS) | 1);
      return;
    }
    boolean isAlways = isWide && it.operation() == Instruction.ALWAYS;
    require(isAlways || COMPARISONS.contains(it.operation()), "is not supported");
    require(it.offset() >= 0, "jumps backwards");
    require(at + 1 + it.offset() < instructions.size(), "jumps out of the program");
    if (!isAlways) {
      reads(set, it.target());
      if (it.takesRegister()) {
        reads(set, it.source());
      }
      next(set);
    }
    flow(at + 1 + it.offset(), set);
  }

  private void next(int set) {
    flow(at + 1, set);
  }

  /** A register counts as written if it is on every path. */
  private void flow(int to, int set) {
    require(!isSecondHalf[to], "jumps into an immediate");
    before[to] = before[to] == NOWHERE ? set : before[to] & set;
  }

  private void reads(int set, int register) {
    require((set >> register & 1) == 1, "reads r" + register + " before it is written");
  }

  private int writes(int set, int register) {
    require(register != FRAME, "writes to the frame pointer");
    return set | 1 << register;
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw wrong(otherwise);
    }
  }

  private MalformedProgramException wrong(String what) {
    return new MalformedProgramException("instruction " + at + " " + what);
  }
}
