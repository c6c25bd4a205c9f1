package io.meshspan.mesh.ebpf;

/** Thrown if the kernel or libbpf cannot run the programs. */
public final class EbpfUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  EbpfUnavailableException(String reason) {
    super(reason);
  }
}
