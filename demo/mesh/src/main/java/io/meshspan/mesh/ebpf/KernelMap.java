package io.meshspan.mesh.ebpf;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;

/**
 * A map in the kernel.
 *
 * @param descriptor file descriptor
 */
record KernelMap(int descriptor) {
  private static final long ANY = 0;

  /** Returns whether the value was set. */
  boolean put(Pointer key, Pointer value) {
    return Libbpf.bpf_map_update_elem(descriptor, key, value, ANY) == 0;
  }

  /** Returns whether there is a value, and copies it. */
  boolean get(Pointer key, Pointer value) {
    return Libbpf.bpf_map_lookup_elem(descriptor, key, value) == 0;
  }

  void remove(Pointer key) {
    Libbpf.bpf_map_delete_elem(descriptor, key);
  }

  void putNumber(int index, long number) {
    try (Memory key = new Memory(Integer.BYTES);
        Memory value = new Memory(Long.BYTES)) {
      key.setInt(0, index);
      value.setLong(0, number);
      if (!put(key, value)) {
        throw new IllegalStateException("cannot write index " + index + " of a map in the kernel");
      }
    }
  }

  long number(int index) {
    try (Memory key = new Memory(Integer.BYTES);
        Memory value = new Memory(Long.BYTES)) {
      key.setInt(0, index);
      return get(key, value) ? value.getLong(0) : 0;
    }
  }
}
