package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.model.CappedMap;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Follows a backend's stream of findings, and resumes it when the connection is lost. */
public final class FindingWatch {
  /** Three of the backend's heartbeats. */
  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(45);

  static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_REMEMBERED = 5_000;

  private final DiagnosisClient client;
  private final Optional<String> mesh;
  private final Duration idleTimeout;
  private final Duration retryDelay;
  private final Map<String, JsonNode> printed = CappedMap.fifo(MAX_REMEMBERED);
  private String lastEventId = "";

  FindingWatch(
      DiagnosisClient client, Optional<String> mesh, Duration idleTimeout, Duration retryDelay) {
    this.client = client;
    this.mesh = mesh;
    this.idleTimeout = idleTimeout;
    this.retryDelay = retryDelay;
  }

  /** Follows all meshes, and skips the findings in {@code known} until they change. */
  public FindingWatch(DiagnosisClient client, JsonNode known) {
    this(client, Optional.empty(), IDLE_TIMEOUT, RETRY_DELAY);
    known.forEach(each -> print(each, any -> true));
  }

  /**
   * Runs until the printer returns false.
   *
   * @param notices gets a sentence when the connection is lost, and when it is back
   */
  public void run(Predicate<JsonNode> printer, Consumer<String> notices)
      throws InterruptedException {
    String problem = "";
    while (true) {
      String next = "the connection was lost";
      try (InputStream body = client.stream(mesh, lastEventId)) {
        if (!problem.isEmpty()) {
          notices.accept("connected again");
          problem = "";
        }
        if (!follow(body, printer)) {
          return;
        }
      } catch (UserErrorException e) {
        next = e.getMessage();
      } catch (IOException e) {
        // reported like an orderly end
      }
      if (!next.equals(problem)) {
        notices.accept(next + "; trying again until Ctrl-C");
      }
      problem = next;
      TimeUnit.MILLISECONDS.sleep(retryDelay.toMillis());
    }
  }

  /** Returns true when the connection has ended or gone mute. */
  private boolean follow(InputStream body, Predicate<JsonNode> printer)
      throws IOException, InterruptedException {
    BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(100);
    // The JDK's client has no timeout for a body.
    Thread reader = new Thread(() -> read(body, lines), "meshspan-watch");
    reader.setDaemon(true);
    reader.start();
    try {
      String id = lastEventId;
      String data = "";
      while (true) {
        Optional<String> next = lines.poll(idleTimeout.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null || next.isEmpty()) {
          return true;
        }
        String line = next.get();
        if (line.matches("id: [!-~]+")) {
          id = line.substring("id: ".length());
        } else if (line.startsWith("data: ")) {
          data = line.substring("data: ".length());
        } else if (line.isEmpty()) { // an event that was cut off never gets here
          if (!data.isEmpty() && !print(JSON.readTree(data), printer)) {
            return false;
          }
          lastEventId = id;
          data = "";
        }
      }
    } finally {
      reader.interrupt();
    }
  }

  private static void read(InputStream body, BlockingQueue<Optional<String>> lines) {
    try {
      try {
        BufferedReader reader =
            new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
          lines.put(Optional.of(line));
        }
      } catch (IOException e) {
        // the same as an orderly end
      }
      lines.put(Optional.empty());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String culpritOf(JsonNode finding) {
    return finding
        .path("notes")
        .valueStream()
        .filter(each -> each.path("type").asText().equals("cause"))
        .map(each -> new Note(Note.Type.CAUSE, each.path("sentence").asText()).gist())
        .findFirst()
        .orElse("");
  }

  /** Skips what a backend repeats after its restart. */
  private boolean print(JsonNode finding, Predicate<JsonNode> printer) {
    if (!(finding instanceof ObjectNode object)) {
      return true;
    }
    String key = finding.path("id").asText() + " " + finding.path("foundAt").asText();
    JsonNode state =
        object
            .deepCopy()
            .retain("kind", "confidence", "until", "incident", "cause", "withdrawn", "silencedBy")
            .put("unverified", finding.has("noDataSince"))
            .put("culprit", culpritOf(finding))
            .put(
                "evidence",
                Collections.frequency(finding.path("notes").findValuesAsText("type"), "evidence"));
    boolean isRepeated = state.equals(printed.remove(key));
    printed.put(key, state);
    return isRepeated || printer.test(finding);
  }
}
