package io.meshspan.mesh.transport;

import io.meshspan.mesh.topology.NodeId;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An open connection to one neighbour. It delays frames on a thread of its own, so that a neighbour
 * that does not read blocks no other.
 */
final class NeighbourConnection implements AutoCloseable {
  /** Enough for 20,000 frames a second at a delay of 50 ms. */
  private static final int MAX_QUEUED = 1024;

  private final NodeId neighbour;
  private final Socket tcp;
  private final DataInputStream in;
  private final OutputStream out;
  private final LinkDelay delay;
  private final ScheduledExecutorService writer;
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicLong lastDue = new AtomicLong(System.nanoTime());

  NeighbourConnection(
      NodeId neighbour, Socket tcp, DataInputStream in, OutputStream out, LinkDelay delay) {
    this.neighbour = neighbour;
    this.tcp = tcp;
    this.in = in;
    this.out = out;
    this.delay = delay;
    this.writer =
        Executors.newSingleThreadScheduledExecutor(
            task -> Transport.daemon(task, "link-writer-" + neighbour));
  }

  static DataInputStream inputOf(Socket socket) throws IOException {
    return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  NodeId neighbour() {
    return neighbour;
  }

  /** Sends a frame after the link's delay and an extra one. */
  SendOutcome send(Frame frame, Duration extraDelay) {
    byte[] bytes = FrameCodec.encode(frame);
    if (queued.incrementAndGet() > MAX_QUEUED) {
      queued.decrementAndGet();
      return SendOutcome.QUEUE_FULL;
    }
    try {
      long now = System.nanoTime();
      Duration total = delay.at(System.currentTimeMillis()).plus(extraDelay);
      long due = dueAfter(now + total.toNanos());
      var unused = writer.schedule(() -> write(bytes), due - now, TimeUnit.NANOSECONDS);
      return SendOutcome.ACCEPTED;
    } catch (RejectedExecutionException e) {
      return SendOutcome.LINK_DOWN;
    }
  }

  /** Keeps frames in order when the delay drops. */
  private long dueAfter(long due) {
    return lastDue.accumulateAndGet(due, (last, next) -> next - last > 0 ? next : last + 1);
  }

  private void write(byte[] bytes) {
    queued.decrementAndGet();
    try {
      out.write(bytes);
    } catch (IOException e) {
      close(); // the reader then ends and reports the link as down
    }
  }

  Frame read() throws IOException {
    return FrameCodec.read(in);
  }

  @Override
  public void close() {
    writer.shutdownNow();
    try {
      // not the TLS socket: its close would wait for a neighbour that does not read
      tcp.close();
    } catch (IOException e) {
      // nothing to clean up
    }
  }
}
