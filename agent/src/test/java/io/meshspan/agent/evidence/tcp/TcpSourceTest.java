package io.meshspan.agent.evidence.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.api.Meshspan;
import io.meshspan.api.runtime.RuntimeAttributes;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses written tables, since dropping packets needs privileges, and a stall takes real time. */
@EnabledOnOs(OS.LINUX)
final class TcpSourceTest {
  private static final Meshspan MESHSPAN =
      Meshspan.of(
          OpenTelemetrySdk.builder()
              .setTracerProvider(
                  SdkTracerProvider.builder()
                      .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
                      .build())
              .build());

  private static final int STEP = 20;

  private static final int OWN = 1;
  private static final int ALSO_OWN = 2;
  private static final int OF_OTHER_PROCESS = 3;
  private static final int CLOSED = 0;
  private static final String LISTENING =
      "0: 00000000:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 2";

  @TempDir Path process;
  private final List<String> reports = new ArrayList<>();
  private final Set<String> ownAddresses = new TreeSet<>();
  private TcpSource source;
  private long second;
  private LongSupplier timeouts = () -> second;
  private long clock;
  private long costOfReading;

  @BeforeEach
  void start() throws IOException {
    Files.createDirectories(process.resolve("net"));
    Path descriptors = Files.createDirectories(process.resolve("fd"));
    Files.createSymbolicLink(descriptors.resolve("7"), Path.of("socket:[" + OWN + "]"));
    Files.createSymbolicLink(descriptors.resolve("8"), Path.of("socket:[" + ALSO_OWN + "]"));
    source = new TcpSource(process, () -> clock += costOfReading, ownAddresses::add);
    source.poll(0, this::record);
  }

  @Test
  void retransmissionsAreReportedOnceTheyHaveLasted() throws IOException {
    show(1, connection(40000, 7800, 0, OWN));
    show(1, connection(40000, 7800, 4, OWN));
    assertThat(reports).isEmpty();

    show(1, connection(40000, 7800, 6, OWN), connection(40001, 7800, 3, ALSO_OWN));
    assertThat(reports).containsExactly("10.0.0.2:7800 unacknowledged 2 20.0");
  }

  @Test
  void aStallGoesOnWhileTheProcessClosesItsSocketAndConnectsAgain() throws IOException {
    show(1, connection(40000, 7800, 4, OWN));
    show(1, connection(40000, 7800, 6, CLOSED).replace(" 01 ", " 04 "));
    show(1);
    show(1, connecting(7800));

    assertThat(reports)
        .containsExactly(
            "10.0.0.2:7800 unacknowledged 1 20.0", "10.0.0.2:7800 unacknowledged 1 60.0");
  }

  @ParameterizedTest
  @CsvSource({"7800, 6, unacknowledged", "7800, 0, zero_window", "7801, 6, zero_window"})
  void behindASidecarItsSocketToThePeerTellsACutLinkFromAPeerThatDoesNotRead(
      int port, int retransmissions, String sign) throws IOException {
    for (int i = 0; i < 3; i++) {
      show(1, closedWindow(100), connection(40001, port, retransmissions, OF_OTHER_PROCESS));
    }

    assertThat(reports).containsExactly("10.0.0.2:7800 " + sign + " 1 20.0");
  }

  @Test
  void packetLossThatRecoversInBetweenIsNoStall() throws IOException {
    for (int i = 0; i < 5; i++) {
      show(1, connection(40000, 7800, 4, OWN));
      show(1, connection(40000, 7800, 1, OWN));
    }
    assertThat(reports).isEmpty();
  }

  @Test
  void aPeerThatAcceptsNewConnectionsIsReachable() throws IOException {
    for (int i = 1; i < 5; i++) {
      show(1, connection(40000, 7800, 8, OWN), connection(40000 + i, 7800, 0, ALSO_OWN));
    }
    assertThat(reports).isEmpty();
  }

  @Test
  void aClientIsNeverReportedEvenAfterItsListeningSocketHasClosed() throws IOException {
    show(3, LISTENING, connection(8080, 1234, 8, OWN));
    assertThat(source.addresses()).containsExactly("10.0.0.1:8080");
    show(3, connection(8080, 1234, 8, OWN));

    assertThat(reports).isEmpty();
    assertThat(source.addresses()).isEmpty();
  }

  @Test
  void theAddressesOfItsOwnServersAreKnownButNotThoseOfClients() throws IOException {
    show(
        3,
        LISTENING,
        connection(8080, 1234, 0, OWN),
        connection(40000, 7800, 0, OWN),
        connection(40001, 7900, 0, OF_OTHER_PROCESS));

    assertThat(ownAddresses).containsExactly("10.0.0.1:8080", "10.0.0.2:7800");
  }

  @Test
  void aPeerOnAClientsPortCountsOnlyOnceTheProcessIsSeenToConnectToIt() throws IOException {
    show(3, connection(40000, 50051, 8, OWN));
    assertThat(reports).isEmpty();

    show(2, connection(40000, 50051, 8, OWN), connecting(50051));
    assertThat(reports).singleElement().asString().startsWith("10.0.0.2:50051 unacknowledged");
  }

  @Test
  void otherProcessesTelemetryAndAnAddressThatWasNeverReachedAreLeftOut() throws IOException {
    show(
        4,
        connection(40000, 7800, 8, OF_OTHER_PROCESS),
        connection(40001, 7801, 8, CLOSED),
        connection(40002, 4318, 8, OWN),
        connecting(7802));
    assertThat(reports).isEmpty();
  }

  @Test
  void aClosedWindowIsAStallOnlyIfItNeverOpens() throws IOException {
    for (double probeIn : new double[] {1.5, 0.2, 6.1, 3, 1.5}) {
      show(1, closedWindow(probeIn));
    }
    assertThat(reports).isEmpty();

    for (double probeIn : new double[] {25, 5, 36}) {
      show(1, closedWindow(probeIn));
    }
    assertThat(reports).last().isEqualTo("10.0.0.2:7800 zero_window 1 40.0");
  }

  @ParameterizedTest
  @CsvSource({"09 00000100, 0", "04 00000001, 0", "04 00000100, 1"})
  void aConnectionThatIsOnlyBeingClosedIsNoStall(String stateAndUnsent, int stalls)
      throws IOException {
    show(1, connection(40000, 7800, 0, OWN));
    show(2, connection(40000, 7800, 8, OWN).replace("01 00000100", stateAndUnsent));

    assertThat(reports).hasSize(stalls);
  }

  @Test
  void slowReadingsTakeOnePercentOfTheTime() throws IOException {
    costOfReading = 1_000_000_000;
    show(1000 / STEP, connection(40000, 7800, 8, OWN));

    assertThat(reports).hasSize(10);
  }

  @Test
  void withoutNewTimeoutsTheTableIsReadEveryThirtySeconds() throws IOException {
    timeouts = () -> 7;
    show(1, LISTENING);
    show(1, LISTENING, connection(8080, 1234, 0, OWN));
    assertThat(source.addresses()).isEmpty();

    show(1, LISTENING, connection(8080, 1234, 0, OWN));
    assertThat(source.addresses()).containsExactly("10.0.0.1:8080");
  }

  @Test
  void aHugeTableIsLeftAloneForTenMinutes() throws IOException {
    String stalled = connection(40000, 7800, 8, OWN);
    show(1, Collections.nCopies(TcpSource.MAX_ROWS, stalled).toArray(String[]::new));
    assertThat(source.isSuspended()).isTrue();
    show(600 / STEP, stalled);
    assertThat(reports).isEmpty();

    show(2, stalled);
    assertThat(reports).isNotEmpty();
    assertThat(source.isSuspended()).isFalse();
  }

  @Test
  void aSystemWithoutTheTablesReportsNothing() {
    source = new TcpSource(process.resolve("absent"), System::nanoTime, ownAddresses::add);
    source.poll(0, this::record);
    source.poll(STEP * 1_000_000_000L, this::record);

    assertThat(reports).isEmpty();
    assertThat(source.addresses()).isEmpty();
  }

  private static String connection(int localPort, int remotePort, int retransmissions, int inode) {
    return "1: 0100000A:%04X 0200000A:%04X 01 00000100:00000000 01:00000020 %08X 0 0 %d"
        .formatted(localPort, remotePort, retransmissions, inode);
  }

  private static String connecting(int remotePort) {
    return connection(41000, remotePort, 1, ALSO_OWN).replace(" 01 ", " 02 ");
  }

  private static String closedWindow(double probeIn) {
    return connection(40000, 7800, 0, OWN)
        .replace("01:00000020", "04:%08X".formatted((int) (100 * probeIn)));
  }

  private void show(int readings, String... rows) throws IOException {
    Files.writeString(process.resolve("net/tcp"), "titles\n" + String.join("\n", rows));
    Files.writeString(
        process.resolve("net/netstat"), "TcpExt: TCPTimeouts\nTcpExt: " + timeouts.getAsLong());
    for (int i = 0; i < readings; i++) {
      second += STEP;
      source.poll(second * 1_000_000_000, this::record);
    }
  }

  private void record(EvidenceReport report) {
    try (var span = report.start(MESHSPAN.runtime())) {
      Attributes all = ((ReadableSpan) Span.fromContext(span.context())).getAttributes();
      reports.add(
          "%s %s %s %s"
              .formatted(
                  all.get(RuntimeAttributes.RUNTIME_TCP_ADDRESS),
                  all.get(RuntimeAttributes.RUNTIME_TCP_SIGN),
                  all.get(RuntimeAttributes.RUNTIME_TCP_CONNECTIONS),
                  all.get(RuntimeAttributes.RUNTIME_TCP_AGE)));
    }
  }
}
