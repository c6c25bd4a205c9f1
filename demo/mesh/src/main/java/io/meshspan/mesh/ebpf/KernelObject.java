package io.meshspan.mesh.ebpf;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.util.ArrayList;
import java.util.List;

/** A loaded object with its maps and programs. Thread-safe, except for {@link #close}. */
final class KernelObject implements AutoCloseable {
  private static final int EPERM = 1;
  private static final int ENOSYS = 38;
  // struct bpf_uprobe_opts: sz, ref_ctr_offset, bpf_cookie, retprobe, func_name
  private static final int UPROBE_OPTIONS = 40;
  private static final int UPROBE_FUNCTION = 32;

  private final Pointer object;
  private final List<Pointer> links = new ArrayList<>();

  private KernelObject(Pointer object) {
    this.object = object;
  }

  /**
   * Verifies and loads an object.
   *
   * @throws EbpfUnavailableException if the kernel rejects it
   */
  static KernelObject load(ProgramObject program) throws EbpfUnavailableException {
    bind();
    byte[] elf = program.elf();
    Pointer object;
    try (Memory bytes = new Memory(elf.length)) {
      bytes.write(0, elf, 0, elf.length);
      object = Libbpf.bpf_object__open_mem(bytes, elf.length, null);
      if (object == null) {
        throw new EbpfUnavailableException(
            "libbpf cannot read the object " + program.text() + " (" + error() + ")");
      }
      int result = Libbpf.bpf_object__load(object);
      if (result != 0) {
        Libbpf.bpf_object__close(object);
        throw new EbpfUnavailableException(reason(program, -result));
      }
    }
    return new KernelObject(object);
  }

  private static void bind() throws EbpfUnavailableException {
    try {
      Libbpf.bind();
    } catch (UnsatisfiedLinkError e) {
      throw new EbpfUnavailableException(
          "libbpf.so.1 is not installed (package libbpf1 in Debian, libbpf in Fedora)");
    }
  }

  private static String reason(ProgramObject program, int errno) {
    return switch (errno) {
      case EPERM ->
          "no permission to load programs (EPERM): run as root, or with CAP_BPF and CAP_PERFMON";
      case ENOSYS -> "the kernel does not support bpf() (ENOSYS)";
      default -> "the kernel rejected " + program.text() + " (errno " + errno + ")";
    };
  }

  private static String error() {
    return "errno " + Native.getLastError();
  }

  KernelProgram program(String name, String type) {
    Pointer program = Libbpf.bpf_object__find_program_by_name(object, name);
    if (program == null) {
      throw new IllegalArgumentException("the object has no program " + name);
    }
    return new KernelProgram(
        name, type, Libbpf.bpf_program__fd(program), Libbpf.bpf_program__insn_cnt(program));
  }

  KernelMap map(String name) {
    int descriptor = Libbpf.bpf_object__find_map_fd_by_name(object, name);
    if (descriptor < 0) {
      throw new IllegalArgumentException("the object has no map " + name);
    }
    return new KernelMap(descriptor);
  }

  /**
   * Attaches a program at the location in its section name.
   *
   * @throws EbpfUnavailableException if the kernel rejects it
   */
  void attach(String name) throws EbpfUnavailableException {
    add(name, Libbpf.bpf_program__attach(Libbpf.bpf_object__find_program_by_name(object, name)));
  }

  /**
   * Attaches a program to a library function, for this process only.
   *
   * @throws EbpfUnavailableException if the kernel rejects it, or there is no such function
   */
  void attachToFunction(String name, String library, String function)
      throws EbpfUnavailableException {
    try (Memory options = new Memory(UPROBE_OPTIONS);
        Memory text = new Memory(function.length() + 1L)) {
      text.setString(0, function);
      options.clear();
      options.setLong(0, UPROBE_OPTIONS);
      options.setPointer(UPROBE_FUNCTION, text);
      int self = (int) ProcessHandle.current().pid();
      add(
          name,
          Libbpf.bpf_program__attach_uprobe_opts(
              Libbpf.bpf_object__find_program_by_name(object, name), self, library, 0, options));
    }
  }

  private synchronized void add(String name, Pointer link) throws EbpfUnavailableException {
    if (link == null) {
      throw new EbpfUnavailableException("cannot attach " + name + " (" + error() + ")");
    }
    links.add(link);
  }

  /** Detaches and unloads the programs. The kernel does the same when the process ends. */
  @Override
  public synchronized void close() {
    links.forEach(Libbpf::bpf_link__destroy);
    links.clear();
    Libbpf.bpf_object__close(object);
  }
}
