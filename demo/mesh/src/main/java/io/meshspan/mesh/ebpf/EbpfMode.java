package io.meshspan.mesh.ebpf;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Where a node's eBPF programs run. */
public enum EbpfMode {
  /** In the kernel if permitted, otherwise in an interpreter. */
  AUTO,
  /** In the kernel; otherwise the node does not start. */
  KERNEL,
  /** In an interpreter. */
  USER,
  OFF;

  /**
   * Parses the value of {@code --ebpf}.
   *
   * @throws IllegalArgumentException with the allowed values
   */
  public static EbpfMode parse(String text) {
    for (EbpfMode mode : values()) {
      if (mode.text().equals(text)) {
        return mode;
      }
    }
    throw new IllegalArgumentException(
        "--ebpf: must be one of "
            + Arrays.stream(values()).map(EbpfMode::text).collect(Collectors.joining(", "))
            + ", got \""
            + text
            + "\"");
  }

  /** Returns the value of {@code --ebpf}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
