package io.meshspan.backend.receive.jaeger;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.Ingest;
import io.meshspan.backend.receive.ingest.ReceiveCounter;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.task.TaskMonitor;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives Jaeger spans over UDP. There are no responses, so rejected spans are only counted.
 * Datagrams that the operating system drops are not counted.
 */
public final class JaegerUdpReceiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JaegerUdpReceiver.class);
  private static final int MAX_BYTES = 65_535;
  private static final int RECEIVE_BUFFER_BYTES = 4 << 20;
  private static final int MAX_WAITING = 256;

  private final Ingest ingest;
  private final JaegerThriftDecoder thrift;
  private final ReceiveCounter counter;
  private final TaskMonitor monitor;
  private final DatagramSocket socket;

  /** A remote store is written on other threads: the kernel drops datagrams that are not read. */
  private final Executor storing;

  private JaegerUdpReceiver(
      Ingest ingest,
      ReceiveLimits limits,
      ReceiveCounter counter,
      TaskMonitor monitor,
      DatagramSocket socket) {
    this.monitor = monitor;
    this.ingest = ingest;
    this.thrift = new JaegerThriftDecoder(limits);
    this.counter = counter;
    this.socket = socket;
    this.storing =
        ingest.isStoreRemote()
            ? new ThreadPoolExecutor(
                0,
                MAX_WAITING,
                10,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                JaegerUdpReceiver::daemon,
                new ThreadPoolExecutor.CallerRunsPolicy())
            : Runnable::run;
  }

  /** Opens the port and starts a thread. */
  public static JaegerUdpReceiver start(
      InetSocketAddress address,
      Ingest ingest,
      ReceiveLimits limits,
      ReceiveCounter counter,
      TaskMonitor monitor)
      throws SocketException {
    DatagramSocket socket = new DatagramSocket(address);
    socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
    JaegerUdpReceiver receiver = new JaegerUdpReceiver(ingest, limits, counter, monitor, socket);
    daemon(receiver::receive).start();
    return receiver;
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "meshspan-jaeger-udp");
    thread.setDaemon(true);
    return thread;
  }

  public int port() {
    return socket.getLocalPort();
  }

  private void receive() {
    DatagramPacket packet = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
    boolean logged = false;
    while (!socket.isClosed()) {
      try {
        packet.setLength(MAX_BYTES);
        socket.receive(packet);
        logged = false;
        store(packet);
      } catch (IOException e) {
        // Logged once, since it may fail again at once and forever.
        if (!socket.isClosed() && !logged) {
          logged = true;
          LOG.warn("Failed to receive a datagram: {}", e.getMessage());
        }
      } catch (RuntimeException | Error e) {
        monitor.failed(e);
      }
    }
  }

  private void store(DatagramPacket packet) {
    DecodedBatch batch;
    try {
      batch = thrift.emitBatch(packet.getData(), packet.getLength());
    } catch (RejectedMessageException e) {
      counter.addBytes(packet.getLength());
      counter.addRejectedMessage(e.kind());
      counter.addRejectedSpans(RejectReason.DATAGRAM, 1);
      return;
    }
    int bytes = packet.getLength();
    storing.execute(() -> store(bytes, batch));
  }

  private void store(int bytes, DecodedBatch batch) {
    try {
      ingest.store(bytes, () -> batch);
    } catch (RejectedMessageException e) {
      counter.addRejectedSpans(RejectReason.NO_ROOM, batch.size());
    }
  }

  /** Closes the port. Idempotent. */
  @Override
  public void close() {
    socket.close();
  }
}
