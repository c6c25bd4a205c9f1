package io.meshspan.agent.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.examples.notes.Notes;
import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.log.Fsync;
import io.meshspan.sdk.MeshspanSdk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A Raft group of {@link Notes}, whose servers can move between processes. */
final class NotesGroup {
  private static final String API =
      "opentelemetry-(api|context|common)|slf4j-api|jakarta.annotation";
  private static final String OPENTELEMETRY =
      "opentelemetry-(?!javaagent|api-incubator)|okhttp|okio|kotlin";

  private final TestBed testBed;
  private final Setup setup;
  private final List<String> arguments = new ArrayList<>();
  private final Map<String, ApplicationProcess> hosts = new TreeMap<>();

  NotesGroup(TestBed testBed, Setup setup, Path directory, int size) throws IOException {
    this.testBed = testBed;
    this.setup = setup;
    arguments.addAll(List.of(setup.transport().name(), directory.toString()));
    for (int i = 0; i < size; i++) {
      arguments.add(String.valueOf(FreePorts.one()));
    }
  }

  /** The program without anything of Meshspan. */
  Application plain() {
    return testBed
        .application(Notes.class)
        .classPath(Setup.jarsOf(setup.version()))
        .classPath(ClassPaths.libraries(API));
  }

  Application withAgent() {
    return plain().agent(Agents.newest());
  }

  /** Adds the library, but no SDK. */
  static Application withLibrary(Application application) {
    return application
        .jvmOptions("-Dnotes.library=true")
        .classPath(ClassPaths.containing(Meshspan.class))
        .classPath(ClassPaths.containing(RatisTracing.class));
  }

  /** The program, traced in the way of the setup. */
  Application traced() {
    return switch (setup.way()) {
      case LIBRARY -> plain().jvmOptions("-Dnotes.library=true").classPath(libraryAndSdk());
      case AGENT -> withAgent();
      // The program's requests are traced by an SDK of its own.
      case STANDALONE ->
          plain()
              .standalone("")
              .classPath(ClassPaths.libraries(OPENTELEMETRY))
              .jvmOptions("-Dotel.java.global-autoconfigure.enabled=true");
    };
  }

  static List<Path> libraryAndSdk() {
    return Stream.concat(
            Stream.of(Meshspan.class, RatisTracing.class, MeshspanSdk.class, Fsync.class)
                .flatMap(type -> ClassPaths.containing(type).stream()),
            ClassPaths.libraries(OPENTELEMETRY).stream())
        .toList();
  }

  ApplicationProcess run(Application application) throws IOException {
    return application.start(arguments.toArray(String[]::new));
  }

  /** Starts a server in a process, and checks its transport. Returns what the server observes. */
  String start(ApplicationProcess host, String id) throws IOException, InterruptedException {
    String observed = host.ask("start " + id);
    String port = arguments.get(2 + Integer.parseInt(id.substring(1)));
    assertThat(observed).startsWith("transport=" + setup.transport() + " port=" + port + " ");
    hosts.put(id, host);
    return observed;
  }

  void stop(String id) throws IOException, InterruptedException {
    assertThat(hosts.remove(id).ask("stop " + id)).isEqualTo("stopped");
  }

  String awaitLeader() {
    return await("a leader")
        .atMost(TestBed.TIMEOUT)
        .pollInSameThread()
        .until(this::leader, id -> !id.isEmpty());
  }

  private String leader() throws IOException, InterruptedException {
    for (String id : hosts.keySet()) {
      if (ask("leads", id).equals("true")) {
        return id;
      }
    }
    return "";
  }

  void elect(String id) {
    await(id + " as the leader")
        .atMost(TestBed.TIMEOUT)
        .pollInSameThread()
        .until(() -> awaitLeader().equals(id) || ask("elect", id).equals("true"));
  }

  /** Writes a note with a process's client, and returns the ID of the request's trace. */
  static String write(ApplicationProcess client, String note)
      throws IOException, InterruptedException {
    return traceOf(client.ask("write " + note), note);
  }

  static String traceOf(String answer, String note) {
    assertThat(answer).startsWith("noted:" + note + " ");
    return answer.substring(answer.indexOf(' ') + 1);
  }

  /** Waits until each running server has applied exactly these notes. */
  void awaitApplied(String... notes) {
    for (String id : hosts.keySet()) {
      await()
          .atMost(TestBed.TIMEOUT)
          .pollInSameThread()
          .untilAsserted(
              () -> assertThat(ask("applied", id)).as(id).isEqualTo(String.join(",", notes)));
    }
  }

  /** The same, and each log has exactly these bytes. */
  void awaitStoredAndApplied(String... notes) throws IOException, InterruptedException {
    awaitApplied(notes);
    for (String id : hosts.keySet()) {
      assertThat(ask("stored", id)).as("the log of " + id).isEqualTo(String.join(",", notes));
    }
  }

  private String ask(String command, String id) throws IOException, InterruptedException {
    return hosts.get(id).ask(command + " " + id);
  }
}
