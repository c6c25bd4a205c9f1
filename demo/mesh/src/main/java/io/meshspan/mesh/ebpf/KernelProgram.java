package io.meshspan.mesh.ebpf;

import com.sun.jna.Memory;
import com.sun.jna.ptr.IntByReference;

/**
 * A program in the kernel.
 *
 * @param type program type without the prefix BPF_PROG_TYPE_
 * @param descriptor file descriptor
 * @param instructions number of instructions
 */
record KernelProgram(String name, String type, int descriptor, long instructions) {
  // struct bpf_prog_info
  private static final int INFO_BYTES = 232;
  private static final int RUN_TIME = 192;
  private static final int RUNS = 200;
  // struct bpf_test_run_opts: sz, …, ctx_in at 32, ctx_size_in at 48, retval at 56
  private static final int RUN_OPTIONS = 80;
  private static final int RUN_CONTEXT = 32;
  private static final int RUN_CONTEXT_BYTES = 48;
  private static final int RUN_RESULT = 56;

  /** Returns the kernel's statistics since the program was loaded. */
  ProgramRunStatistics totals() {
    try (Memory info = new Memory(INFO_BYTES)) {
      info.clear();
      IntByReference size = new IntByReference(INFO_BYTES);
      return Libbpf.bpf_obj_get_info_by_fd(descriptor, info, size) == 0
          ? new ProgramRunStatistics(info.getLong(RUNS), info.getLong(RUN_TIME))
          : ProgramRunStatistics.NONE;
    }
  }

  /**
   * Runs the program once (BPF_PROG_RUN).
   *
   * @param context context, which the program may change
   * @param bytes size of the context
   * @throws IllegalStateException if the kernel does not run it
   */
  int run(Memory context, int bytes) {
    try (Memory options = new Memory(RUN_OPTIONS)) {
      options.clear();
      options.setLong(0, RUN_OPTIONS);
      options.setPointer(RUN_CONTEXT, context);
      options.setInt(RUN_CONTEXT_BYTES, bytes);
      int result = Libbpf.bpf_prog_test_run_opts(descriptor, options);
      if (result != 0) {
        throw new IllegalStateException("the kernel cannot run " + name + " (" + result + ")");
      }
      return options.getInt(RUN_RESULT);
    }
  }
}
