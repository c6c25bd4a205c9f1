package io.meshspan.sdk.jaeger;

import io.meshspan.sdk.export.TooLargeSpansException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends spans to Jaeger's agent: compact Thrift over UDP, split into packets. There are no
 * responses: success means that the packets left this machine, or reached a local socket.
 */
final class JaegerUdpExporter extends JaegerExporter {
  /** Jaeger's limit, slightly below UDP's. */
  static final int MAX_PACKET_BYTES = 65_000;

  private static final int COUNT_BYTES = 8;
  private static final int ERROR_WAIT_MILLIS = 2;
  // The receiver's buffer holds only a few packets of this size; a burst would overflow it.
  private static final long PACKET_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  private final String host;
  private final int port;

  JaegerUdpExporter(String host, int port) {
    this.host = host;
    this.port = port;
  }

  @Override
  public String name() {
    return "jaeger-agent";
  }

  @Override
  public String endpoint() {
    return "udp://" + host + ":" + port;
  }

  @Override
  public String setting() {
    return "OTEL_EXPORTER_JAEGER_AGENT_HOST";
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    List<SpanData> tooLarge = new ArrayList<>();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(address()); // reports local ports without a listener
      for (Map.Entry<Resource, List<SpanData>> each : byResource(spans).entrySet()) {
        send(each.getKey(), each.getValue(), socket, tooLarge);
      }
      checkForListener(socket);
    } catch (IOException e) {
      return CompletableResultCode.ofExceptionalFailure(e);
    }
    return tooLarge.isEmpty()
        ? CompletableResultCode.ofSuccess()
        : CompletableResultCode.ofExceptionalFailure(
            new TooLargeSpansException(tooLarge, MAX_PACKET_BYTES));
  }

  /** Resolved for each batch, since the agent's address may change. */
  private InetSocketAddress address() throws IOException {
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new UnknownHostException("unknown host " + host);
    }
    return address;
  }

  private static void send(
      Resource resource, List<SpanData> spans, DatagramSocket socket, List<SpanData> tooLarge)
      throws IOException {
    byte[] head = head(resource);
    int capacity = MAX_PACKET_BYTES - head.length - COUNT_BYTES;
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    int count = 0;
    for (SpanData span : spans) {
      byte[] bytes = bytes(span);
      if (bytes.length > capacity) {
        tooLarge.add(span);
        continue;
      }
      if (packed.size() + bytes.length > capacity) {
        send(head, count, packed, socket);
        packed.reset();
        count = 0;
      }
      packed.writeBytes(bytes);
      count++;
    }
    if (count > 0) {
      send(head, count, packed, socket);
    }
  }

  /** A call of {@code emitBatch} up to the process, which every packet repeats. */
  private static byte[] head(Resource resource) {
    CompactThrift out = new CompactThrift();
    out.call("emitBatch");
    out.struct(1);
    out.struct(1);
    new JaegerSpanWriter(out).process(resource);
    out.end();
    return out.toBytes();
  }

  /** Encodes a span as a list element, independent of its position. */
  private static byte[] bytes(SpanData span) {
    CompactThrift out = new CompactThrift();
    out.element();
    new JaegerSpanWriter(out).span(span);
    out.end();
    return out.toBytes();
  }

  private static void send(
      byte[] head, int count, ByteArrayOutputStream spans, DatagramSocket socket)
      throws IOException {
    CompactThrift out = new CompactThrift();
    out.raw(head);
    out.spansAfterProcess(count);
    out.raw(spans.toByteArray());
    out.end(); // the batch
    out.end(); // the arguments
    socket.send(new DatagramPacket(out.toBytes(), out.size()));
    LockSupport.parkNanos(PACKET_INTERVAL_NANOS);
  }

  /** A call on a connected socket reports earlier packets to a port without a listener. */
  private static void checkForListener(DatagramSocket socket) throws IOException {
    socket.setSoTimeout(ERROR_WAIT_MILLIS);
    try {
      socket.receive(new DatagramPacket(new byte[1], 1));
    } catch (SocketTimeoutException e) {
      // Expected: there are no responses.
    } catch (PortUnreachableException e) {
      throw new IOException("no listener at " + socket.getRemoteSocketAddress(), e);
    }
  }
}
