package io.meshspan.demo.launcher;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One direction of a proxied connection. While the link is cut, bytes and the connection's end are
 * held back, as TCP does while its packets are lost.
 */
final class Relay {
  private static final int CHUNK_BYTES = 32 * 1024;
  private static final int MAX_CHUNKS = 128;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Socket from;
  private final Socket to;
  private final Supplier<LinkState> link;
  private final BlockingQueue<Chunk> inFlight = new ArrayBlockingQueue<>(MAX_CHUNKS);

  /** Bytes that were read at once; none at the end of the stream. */
  private static final class Chunk {
    final byte[] bytes;
    final long readAtNanos = System.nanoTime();

    Chunk(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private Relay(Socket from, Socket to, Supplier<LinkState> link) {
    this.from = from;
    this.to = to;
    this.link = link;
  }

  /**
   * Copies until the source ends, and then closes both sockets. Does not block.
   *
   * @param alreadyRead bytes to send first
   */
  static void start(Socket from, Socket to, Supplier<LinkState> link, byte[] alreadyRead) {
    Relay relay = new Relay(from, to, link);
    if (alreadyRead.length > 0) {
      relay.inFlight.add(new Chunk(alreadyRead));
    }
    // With one thread, each chunk would also wait for the delay of the one before.
    Daemon.start("proxy", relay::read);
    Daemon.start("proxy", relay::write);
  }

  private void read() throws InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      for (int n = from.getInputStream().read(buffer);
          n > 0;
          n = from.getInputStream().read(buffer)) {
        inFlight.put(new Chunk(Arrays.copyOf(buffer, n)));
      }
    } catch (IOException e) {
      // Reset or closed: the same as its end.
    }
    inFlight.put(new Chunk(new byte[0]));
  }

  private void write() throws InterruptedException {
    for (Chunk chunk = nextDue(); chunk.bytes.length > 0; chunk = nextDue()) {
      try {
        to.getOutputStream().write(chunk.bytes);
      } catch (IOException e) {
        closeQuietly(from); // ends the reader, which needs this thread to empty the queue
      }
    }
    closeQuietly(from);
    closeQuietly(to);
  }

  private Chunk nextDue() throws InterruptedException {
    Chunk chunk = inFlight.take();
    while (true) {
      LinkState state = link.get();
      long left = chunk.readAtNanos + state.delay().toNanos() - System.nanoTime();
      if (!state.isCut() && left <= 0) {
        return chunk;
      }
      TimeUnit.NANOSECONDS.sleep(state.isCut() ? POLL_NANOS : Math.min(left, POLL_NANOS));
    }
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is closed all the same.
    }
  }
}
