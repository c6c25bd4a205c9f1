package io.meshspan.mesh.ebpf;

/** Where a node's eBPF programs run. */
public enum EbpfMode {
  /** In the kernel if permitted, otherwise in an interpreter. */
  AUTO,
  /** In the kernel; otherwise the node does not start. */
  KERNEL,
  /** In an interpreter. */
  USER,
  OFF
}
