package io.meshspan.mesh.ebpf;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Runs the policy in the interpreter. */
final class InterpretedPolicy implements PolicyProgram {
  /** Numbers of messages, by the binary logarithm of their size. */
  final ByteBuffer sizes;

  private final Interpreter interpreter;
  private final int instructions;
  private long runs;
  private long nanos;

  private InterpretedPolicy(Bytecode program, ByteBuffer sizes) {
    this.sizes = sizes;
    this.interpreter = new Interpreter(program, List.of(sizes));
    this.instructions = program.instructions().size();
  }

  static InterpretedPolicy load() {
    return load(ProgramObject.MESSAGE_POLICY.elf());
  }

  static InterpretedPolicy load(byte[] elf) {
    Bytecode program = Verifier.verified(ObjectReader.read(elf, "syscall"));
    if (!program.maps().equals(List.of("sizes"))) {
      throw new MalformedProgramException("unexpected maps " + program.maps());
    }
    return new InterpretedPolicy(
        program, ByteBuffer.allocate(SIZES * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN));
  }

  @Override
  public synchronized int verdict(int bytes, int hop, int type) {
    long start = System.nanoTime();
    int verdict = (int) interpreter.run(PolicyProgram.context(bytes, hop, type));
    nanos += System.nanoTime() - start;
    runs++;
    return verdict;
  }

  @Override
  public synchronized ProgramRunStatistics totals() {
    return new ProgramRunStatistics(runs, nanos);
  }

  @Override
  public long instructions() {
    return instructions;
  }
}
