package io.meshspan.mesh.ebpf;

/** Thrown if an object file or its bytecode is invalid. */
final class MalformedProgramException extends IllegalArgumentException {
  MalformedProgramException(String what) {
    super(what);
  }
}
