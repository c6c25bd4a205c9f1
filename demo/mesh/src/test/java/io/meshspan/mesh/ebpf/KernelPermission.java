package io.meshspan.mesh.ebpf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Checks whether tests may use eBPF in the kernel. */
final class KernelPermission {
  // BPF_PROG_LOAD needs CAP_BPF, raw tracepoints need CAP_PERFMON. Root has both.
  private static final int CAP_PERFMON = 38;
  private static final int CAP_BPF = 39;
  private static final String EFFECTIVE = "CapEff:";

  private KernelPermission() {}

  /** Skips the test without permission, so that later errors are failures. */
  static void assumeGiven() throws IOException {
    boolean isLinux = System.getProperty("os.name").equals("Linux");
    Assumptions.assumeTrue(isLinux, "Linux alone has eBPF in the kernel.");
    Assumptions.assumeTrue(
        mayUse(CAP_BPF) && mayUse(CAP_PERFMON),
        "eBPF in the kernel is for root, or for a process with CAP_BPF and CAP_PERFMON.");
    try {
      Libbpf.bind();
    } catch (UnsatisfiedLinkError e) {
      Assumptions.abort("eBPF in the kernel needs libbpf.so.1 (Debian: apt-get install libbpf1).");
    }
  }

  private static boolean mayUse(int capability) throws IOException {
    String line =
        Files.readAllLines(Path.of("/proc/self/status")).stream()
            .filter(each -> each.startsWith(EFFECTIVE))
            .findFirst()
            .orElse(EFFECTIVE + "0");
    long all = Long.parseUnsignedLong(line.substring(EFFECTIVE.length()).strip(), 16);
    return (all >>> capability & 1) == 1;
  }
}
