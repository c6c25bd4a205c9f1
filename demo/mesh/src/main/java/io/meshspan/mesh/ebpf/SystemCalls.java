package io.meshspan.mesh.ebpf;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The system calls that are timed: those that transfer data or sync a disk. Others, which mostly
 * wait, are only counted.
 */
final class SystemCalls {
  /** Flag: timed and recorded in spans. */
  static final long TIMED = 1;

  /** Flag: syncs a disk. */
  static final long SYNC = 2;

  // Name, number on x86_64 (syscall_64.tbl) and number on aarch64 (asm-generic/unistd.h)
  private static final String CALLS =
      """
      read 0 63
      write 1 64
      pread64 17 67
      pwrite64 18 68
      readv 19 65
      writev 20 66
      msync 26 227
      sendto 44 206
      recvfrom 45 207
      sendmsg 46 211
      recvmsg 47 212
      fsync 74 82
      fdatasync 75 83
      """;

  private final Map<Integer, String> names;

  private SystemCalls(int column) {
    names =
        CALLS
            .lines()
            .map(line -> line.split(" "))
            .collect(Collectors.toMap(call -> Integer.valueOf(call[column]), call -> call[0]));
  }

  /** Returns the calls of this machine's architecture; empty if it is not supported. */
  static Optional<SystemCalls> here() {
    return switch (System.getProperty("os.arch")) {
      case "amd64", "x86_64" -> Optional.of(new SystemCalls(1));
      case "aarch64" -> Optional.of(new SystemCalls(2));
      default -> Optional.empty();
    };
  }

  String name(int number) {
    return names.getOrDefault(number, "syscall " + number);
  }

  /** Writes the flags of each call to the program's map. */
  void configure(KernelMap kinds) {
    names.forEach(
        (number, name) -> kinds.putNumber(number, name.contains("sync") ? TIMED | SYNC : TIMED));
  }
}
