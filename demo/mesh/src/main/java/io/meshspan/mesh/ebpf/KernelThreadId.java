package io.meshspan.mesh.ebpf;

import com.sun.jna.Library;
import com.sun.jna.Native;

/** Returns the kernel's ID of the current thread, which Java does not expose. */
final class KernelThreadId {
  private interface LibC extends Library {
    int gettid();
  }

  private static final LibC LIB_C = Native.load("c", LibC.class);

  private KernelThreadId() {}

  static int current() {
    return LIB_C.gettid();
  }
}
