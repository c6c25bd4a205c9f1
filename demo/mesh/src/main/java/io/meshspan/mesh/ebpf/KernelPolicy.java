package io.meshspan.mesh.ebpf;

import com.sun.jna.Memory;

/** Runs the policy in the kernel, once per message (BPF_PROG_RUN). */
final class KernelPolicy implements PolicyProgram {
  private static final String NAME = "message_policy";

  private final KernelObject object;
  private final KernelProgram program;

  /**
   * @param object the loaded {@link ProgramObject#MESSAGE_POLICY}; closed with this policy
   */
  KernelPolicy(KernelObject object) {
    this.object = object;
    this.program = object.program(NAME, "syscall");
  }

  @Override
  public int verdict(int bytes, int hop, int type) {
    try (Memory context = new Memory(CONTEXT_BYTES)) {
      context.write(0, PolicyProgram.context(bytes, hop, type).array(), 0, CONTEXT_BYTES);
      return program.run(context, CONTEXT_BYTES);
    }
  }

  @Override
  public ProgramRunStatistics totals() {
    return program.totals();
  }

  @Override
  public long instructions() {
    return program.instructions();
  }

  @Override
  public void close() {
    object.close();
  }
}
