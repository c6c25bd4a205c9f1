package io.meshspan.mesh.ebpf;

/** Thrown if the kernel or libbpf cannot run the programs. */
public final class EbpfUnavailableException extends Exception {
  EbpfUnavailableException(String reason) {
    super(reason);
  }
}
