package io.meshspan.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Loopback ports for servers that a test starts later, or restarts on the same port. Outgoing
 * connections and another test JVM could take a port that was free a moment ago. These are below
 * Linux's ephemeral range (32,768), and reserved for this JVM until it ends.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int END = 32_768;
  private static final int ATTEMPTS = 1_000;

  /**
   * Has a byte for each port, locked by the JVM that uses it; the system releases the locks of a
   * killed one.
   */
  private static final FileChannel LEDGER = openLedger();

  private static final Set<FileLock> MINE = ConcurrentHashMap.newKeySet();

  private FreePorts() {}

  private static FileChannel openLedger() {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(root.resolve(".mvn"))) {
      root = root.getParent();
    }
    try {
      Path file = Files.createDirectories(root.resolve("target")).resolve("test-ports.lock");
      return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reserves a port. */
  public static int one() {
    return attempts(FIRST, END).filter(port -> take(port, MINE)).findFirst().orElseThrow();
  }

  /** Reserves an offset for these ports. */
  public static int offsetFor(int... ports) {
    int lowest = IntStream.of(ports).min().orElseThrow();
    int highest = IntStream.of(ports).max().orElseThrow();
    return attempts(Math.max(1, FIRST - lowest), END - highest)
        .filter(offset -> takeAll(ports, offset))
        .findFirst()
        .orElseThrow();
  }

  /** Reserves a {@code --port-offset} for a backend and nine nodes. */
  public static int offsetForMesh() {
    IntStream backend =
        IntStream.of(3_200, 4_317, 4_318, 5_778, 6_831, 8_888, 9_411, 14_268, 16_685, 16_686);
    IntStream nodes =
        IntStream.rangeClosed(1, 9)
            .flatMap(i -> IntStream.of(17_100 + i, 17_200 + i, 17_300 + i, 17_400 + i, 17_500 + i));
    return offsetFor(IntStream.concat(backend, nodes).toArray());
  }

  private static IntStream attempts(int from, int to) {
    return ThreadLocalRandom.current().ints(ATTEMPTS, from, to);
  }

  /** Takes all ports or none. Ports kept from failed attempts would make further ones fail. */
  private static boolean takeAll(int[] ports, int offset) {
    Set<FileLock> locks = new HashSet<>();
    if (IntStream.of(ports).allMatch(port -> take(port + offset, locks))) {
      MINE.addAll(locks);
      return true;
    }
    try {
      for (FileLock lock : locks) {
        lock.release();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return false;
  }

  private static boolean take(int port, Set<FileLock> locks) {
    try {
      FileLock lock = LEDGER.tryLock(port, 1, false);
      if (lock == null) {
        return false;
      }
      locks.add(lock);
    } catch (OverlappingFileLockException e) { // reserved by this JVM
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // Not a listener: a process that starts now would hold it for a moment, and block the port.
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) { // used by another program
      return false;
    }
  }
}
