package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import io.meshspan.fixture.kafka.BrokerPorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proxy in front of kafka-1, for which a server stands in that echoes its requests. */
@Timeout(30)
final class BrokerProxyTest {
  private static final int QUIET_MILLIS = 50;

  private final BrokerPorts.Listener ports =
      new BrokerPorts.Listener(FreePorts.one(), FreePorts.one());
  private final KafkaFaults faults = new KafkaFaults();
  private final CompletableFuture<Void> brokerEnd = new CompletableFuture<>();
  private ServerSocket broker;

  @BeforeEach
  void start() throws IOException {
    broker = new ServerSocket();
    broker.bind(BrokerPorts.address(ports.bound()));
    Daemon.start("echo", this::echo);
    new BrokerProxy(ports, source -> faults.link(source, 1)).serveUntil(brokerEnd);
    await().pollInterval(Duration.ofMillis(5)).until(() -> BrokerPorts.isOpen(ports.advertised()));
  }

  @AfterEach
  void stop() throws IOException {
    brokerEnd.complete(null);
    broker.close();
  }

  private void echo() {
    try (Socket client = broker.accept()) {
      Daemon.start("echo", this::echo);
      client.getInputStream().transferTo(client.getOutputStream());
    } catch (IOException e) {
      // closed
    }
  }

  private static byte[] request(String clientId, int bodyBytes) {
    byte[] id = clientId.getBytes(UTF_8);
    ByteBuffer request = ByteBuffer.allocate(14 + id.length + bodyBytes);
    request.putInt(request.capacity() - 4).putShort((short) 18).putShort((short) 4).putInt(1);
    request.putShort((short) id.length).put(id);
    while (request.hasRemaining()) {
      request.put((byte) (request.position() % 251));
    }
    return request.array();
  }

  private Socket send(byte[] request) throws IOException {
    Socket client = new Socket();
    client.connect(BrokerPorts.address(ports.advertised()));
    client.setSoTimeout(20_000);
    client.getOutputStream().write(request);
    return client;
  }

  private void assertEchoed(byte[] request) throws IOException {
    try (Socket client = send(request)) {
      assertThat(client.getInputStream().readNBytes(request.length)).isEqualTo(request);
    }
  }

  private Fault inject(FaultKind kind, String target) {
    Fault fault = Fault.withDefaults(kind, target, Fault.DEFAULT_TIME);
    faults.apply(fault, List.of(fault));
    return fault;
  }

  @ParameterizedTest
  @CsvSource({
    "CUT, kafka-1--kafka-2, raft-client-2",
    "CUT, kafka-1--kafka-2, broker-2-fetcher-0",
    "PARTITION, kafka-2, 2"
  })
  void holdsBackOneBrokerUntilTheFaultEnds(FaultKind kind, String target, String clientId)
      throws IOException {
    Fault fault = inject(kind, target);
    byte[] request = request(clientId, 10);
    try (Socket client = send(request)) {
      for (String other : List.of("raft-client-3", "1", "adminclient-2", "")) {
        assertEchoed(request(other, 10));
      }
      client.setSoTimeout(QUIET_MILLIS);
      assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
      faults.apply(fault, List.of());
      client.setSoTimeout(20_000);
      assertThat(client.getInputStream().readNBytes(request.length)).isEqualTo(request);
    }
  }

  @Test
  void delaysBothDirectionsAndKeepsTheOrder() throws IOException {
    Fault fault = inject(FaultKind.DELAY, "kafka-1--kafka-3");
    long start = System.nanoTime();
    assertEchoed(request("broker-3-fetcher-0", 300_000));
    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isGreaterThanOrEqualTo(fault.delay().multipliedBy(2));
  }

  @Test
  void refusesConnectionsOnceTheBrokerHasEnded() {
    brokerEnd.complete(null);
    await().until(() -> !BrokerPorts.isOpen(ports.advertised()));
  }
}
