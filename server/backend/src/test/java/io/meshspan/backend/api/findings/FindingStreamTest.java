package io.meshspan.backend.api.findings;

import static io.meshspan.backend.alerting.Findings.ended;
import static io.meshspan.backend.alerting.Findings.killed;
import static io.meshspan.backend.alerting.Findings.silent;
import static io.meshspan.backend.alerting.Findings.withdrawn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.linecorp.armeria.server.Server;
import io.meshspan.backend.TestServers;
import io.meshspan.backend.alerting.Findings;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.incident.silence.Silence;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FindingStreamTest {
  private final Silences silences = Silences.open(Clock.systemUTC(), Optional.empty());
  private final Finding old = ended(silent(1, "bern"));
  private final Finding oslo = silent(2, "oslo");
  private final Finding lima = silent(3, "lima");
  private volatile List<Finding> findings = List.of(old, oslo, lima);
  private volatile FindingStream stream;
  private final AtomicInteger errorsToThrow = new AtomicInteger();
  private final Scheduler scheduler = new Scheduler(Clock.systemUTC());
  private Server server;

  @BeforeEach
  void start() {
    restart();
    server =
        TestServers.builder()
            .service("/", (context, request) -> stream.serve(context, request))
            .build();
    server.start().join();
  }

  private void restart() {
    if (stream != null) {
      stream.close();
    }
    stream =
        FindingStream.start(
            this::findings,
            name -> name,
            silences,
            DiagnosisSettings.DEFAULTS,
            Duration.ofMillis(50),
            scheduler.monitor("stream"));
  }

  private List<Finding> findings() {
    if (errorsToThrow.getAndDecrement() > 0) {
      throw new StackOverflowError();
    }
    return findings;
  }

  @AfterEach
  void stop() {
    stream.close();
    server.close();
  }

  private final class Client {
    final HttpURLConnection connection;
    final BufferedReader lines;
    String lastId = "";

    Client(String query, String resumeAt) throws IOException {
      URI url = URI.create("http://127.0.0.1:" + server.activeLocalPort() + "/" + query);
      connection = (HttpURLConnection) url.toURL().openConnection();
      connection.setRequestProperty("Last-Event-ID", resumeAt);
      lines =
          new BufferedReader(
              new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
    }

    /** The events up to the next id that stands alone, such as {@code oslo silent open}. */
    List<String> batch() throws IOException {
      List<String> events = new ArrayList<>();
      while (true) {
        String line = lines.readLine();
        if (line.startsWith("id: ")) {
          lastId = line.substring("id: ".length());
          String data = lines.readLine();
          if (data.isEmpty()) {
            return events;
          }
          events.add(describe(new ObjectMapper().readTree(data.substring("data: ".length()))));
        }
      }
    }
  }

  private static String describe(JsonNode finding) {
    return finding.at("/subjects/0").asText()
        + " "
        + finding.path("kind").asText()
        + (finding.has("withdrawn")
            ? " withdrawn"
            : finding.hasNonNull("until") ? " over" : " open")
        + (finding.has("silencedBy") ? " silenced" : "");
  }

  @Test
  void lateEvidenceIsAnEvent() throws IOException {
    Client client = new Client("", "");
    assertThat(client.batch()).hasSize(2);

    findings = List.of(old, Findings.withEvidence(oslo, "It logged."), lima);
    stream.onChange(List.of());

    assertThat(client.batch()).containsExactly("oslo silent open");
  }

  @Test
  @Tag("slow")
  void aNewClientGetsTheOpenFindingsThenHeartbeatsAndChanges() throws IOException {
    Client client = new Client("", "nonsense");

    assertThat(client.connection.getHeaderField("X-Accel-Buffering")).isEqualTo("no");
    assertThat(client.batch()).containsExactly("oslo silent open", "lima silent open");
    assertThat(client.lines.readLine()).isEqualTo(":");

    findings = List.of(old, killed(oslo), lima);
    stream.onChange(List.of(killed(oslo)));
    assertThat(client.batch()).containsExactly("oslo kill open");

    Silence silence =
        silences.add(new FindingMatcher("", "lima", ""), Instant.now().plusSeconds(600), "", "");
    assertThat(client.batch()).containsExactly("lima silent open silenced");
    assertThat(silences.remove(silence.id())).isPresent();
    assertThat(client.batch()).containsExactly("lima silent open");
  }

  @Test
  void aClientResumesWithExactlyWhatItMissed() throws IOException {
    Client client = new Client("", "");
    assertThat(client.batch()).hasSize(2);
    assertThat(new Client("", client.lastId).batch()).isEmpty();

    findings = List.of(old, oslo, ended(silent(4, "rome")));
    stream.onChange(List.of(withdrawn(lima)));

    assertThat(new Client("", client.lastId).batch())
        .containsExactlyInAnyOrder("rome silent over", "lima silent withdrawn");
  }

  @Test
  void aClientResumesAfterARestart() throws IOException {
    Client client = new Client("", "");
    assertThat(client.batch()).hasSize(2);

    findings = List.of(old, ended(oslo), lima, ended(silent(4, "rome")));
    restart();

    assertThat(new Client("", client.lastId).batch())
        .containsExactly("oslo silent over", "lima silent open", "rome silent over");
  }

  @Test
  void aClientResumesAfterARestartThatLostAllFindings() throws IOException {
    Client client = new Client("", "");
    assertThat(client.batch()).hasSize(2);

    findings = List.of();
    restart();
    findings = List.of(ended(silent(1, "rome")));

    assertThat(new Client("", client.lastId).batch()).containsExactly("rome silent over");
  }

  @Test
  void aClientChoosesAMesh() throws IOException {
    assertThat(new Client("?mesh=default", "").batch()).hasSize(2);
    assertThat(new Client("?mesh=eu", "").batch()).isEmpty();
  }

  @Test
  void aClientOfOneMeshGetsTheCauseInAnother() throws IOException {
    Client client = new Client("?mesh=eu", "");
    assertThat(client.batch()).isEmpty();

    findings =
        List.of(old, oslo, lima, Findings.causedBy(Findings.in("eu", silent(4, "riga")), oslo));
    stream.onChange(findings);

    assertThat(client.batch()).containsExactly("oslo silent open", "riga silent open");
  }

  @Test
  void anErrorIsCountedAndTheStreamGoesOn() {
    errorsToThrow.set(1);
    stream.onChange(List.of());
    stream.onChange(List.of());

    await().until(() -> errorsToThrow.get() < 0);
    assertThat(scheduler.health()).extracting(TaskHealth::failures).containsExactly(1L);
  }
}
