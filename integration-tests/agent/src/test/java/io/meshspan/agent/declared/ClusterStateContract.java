package io.meshspan.agent.declared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.Attachment;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real members report what their library says, from their start until they stop. */
@Tag("cluster")
@Timeout(300) // s
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows a process's ports")
public abstract class ClusterStateContract {
  private static final String MEMBER = "mesh.member.id";
  private static final long SECOND = 1_000_000_000;

  private final ClusterLibrary library;

  /** How a member gets the agent. */
  protected enum Setup {
    FLAG,
    STRICT_EXTENSION,
    ATTACH
  }

  /** One cluster: a version, and the setup of each member. */
  protected record Run(String version, List<Setup> setups) {}

  protected ClusterStateContract(ClusterLibrary library) {
    this.library = library;
  }

  /** By default, the smoke test. */
  protected Stream<Run> runs() {
    return Stream.of(new Run(library.newest(), List.of(Setup.FLAG, Setup.FLAG, Setup.FLAG)));
  }

  /** Mixed clusters also show that all setups write the same IDs. */
  protected final Stream<Run> everyVersionAndSetup() {
    return Stream.of(
        new Run(library.oldest(), List.of(Setup.FLAG, Setup.STRICT_EXTENSION, Setup.ATTACH)),
        new Run(library.newest(), List.of(Setup.STRICT_EXTENSION, Setup.ATTACH, Setup.FLAG)));
  }

  /** Checks the system's other spans, while all members are up. */
  protected void checkRunning(TestBed testBed) {}

  @ParameterizedTest
  @MethodSource("runs")
  void membersAgreeOnTheirLeaderUntilTheyStop(Run run, @TempDir Path folder) throws Exception {
    try (TestBed testBed = TestBed.start()) {
      Map<String, ApplicationProcess> members = start(testBed, run, folder);
      List<ApplicationProcess> all = List.copyOf(members.values());

      String leader = awaitAgreement(testBed, members, members.keySet());
      checkRunning(testBed);
      List<Object> nodes = new ArrayList<>();
      for (String id : members.keySet()) {
        ReceivedSpan status = last(testBed, id);
        assertThat(status.attributes())
            .containsEntry(library.groupKey(), "orders")
            .doesNotContainKeys("mesh.node.id", "raft.protocol");
        nodes.add(nodeOf(status));
      }
      assertThat(nodes).doesNotHaveDuplicates().allMatch(it -> it.toString().matches(".*\\d{5}"));

      Set<String> voters = Set.copyOf(members.keySet());
      Object stopped = nodeOf(last(testBed, leader));
      members.remove(leader).terminate();
      ReceivedSpan stop = testBed.awaitSpan("mesh.node_stop", it -> nodeOf(it).equals(stopped));
      boolean isRaft = library.span().equals("raft.status");
      String next = awaitAgreement(testBed, members, isRaft ? voters : members.keySet());
      assertThat(last(testBed, leader).startEpochNanos()).isLessThan(stop.startEpochNanos());

      assertThat(members.remove(next).ask("leave")).isEqualTo("left");
      long leftAt = System.currentTimeMillis() * 1_000_000;
      String remaining = members.keySet().iterator().next();
      testBed.awaitSpan(
          library.span(), of(remaining).and(it -> it.startEpochNanos() > leftAt + 4 * SECOND));
      assertThat(last(testBed, next).startEpochNanos()).isLessThan(leftAt + SECOND / 10);
      all.forEach(each -> assertThat(each.log()).doesNotContain(".yaml", "Evidence may be"));
    }
  }

  @Test
  void theProfileFitsTheClassesOfItsVersions(@TempDir Path folder) throws Exception {
    String system = library.system();
    String source = "systems/%s/src/main/resources/io/meshspan/instrumentation/%s/system.yaml";
    String text =
        Files.readString(
            Agents.repository().resolve(source.formatted(system, system.replace("-", ""))));
    Path profile = Files.writeString(folder.resolve("a.yaml"), text.replace("display_name", "#"));
    for (String version : runs().map(Run::version).toList()) {
      List<String> jars = library.jars(version).stream().map(Path::toString).toList();
      Process check =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-jar",
                  Agents.STANDALONE.toString(),
                  "check-profile",
                  "--class-path",
                  String.join(File.pathSeparator, jars),
                  profile.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(check.waitFor()).as(output).isZero();
    }
  }

  /** The members by their IDs. */
  private Map<String, ApplicationProcess> start(TestBed testBed, Run run, Path folder)
      throws Exception {
    Map<String, ApplicationProcess> members = new LinkedHashMap<>();
    List<String> ports = ClusterLibrary.freePorts();
    for (int i = 0; i < ports.size(); i++) {
      Application member = library.member(testBed, run.version(), folder);
      switch (run.setups().get(i)) {
        case FLAG -> member.standalone("");
        case ATTACH -> member.jvmOptions("-XX:+UsePerfData", "-XX:+BytecodeVerificationRemote");
        case STRICT_EXTENSION ->
            member
                .agent(Agents.newest())
                .environment("MESHSPAN_PRIVACY", "strict")
                .environment("MESHSPAN_REDACTION_KEY", "a secret of the whole mesh")
                .environment("MESHSPAN_NODE_ID", "node-" + ports.get(i))
                .environment("OTEL_BSP_SCHEDULE_DELAY", "1000")
                .environment("OTEL_METRICS_EXPORTER", "none")
                .environment("OTEL_LOGS_EXPORTER", "none");
      }
      String data = Files.createDirectory(folder.resolve(ports.get(i))).toString();
      ApplicationProcess process = member.start(ports.get(i), String.join(",", ports), data);
      members.put(process.readLine(), process);
    }
    int attached = run.setups().indexOf(Setup.ATTACH);
    if (attached >= 0) {
      Attachment attachment = Attachment.run(List.copyOf(members.values()).get(attached).pid());
      assertThat(attachment.status()).as(attachment.output()).isZero();
    }
    return members;
  }

  /** Returns the leader, once each member's last span names it and the expected members. */
  private String awaitAgreement(
      TestBed testBed, Map<String, ApplicationProcess> members, Set<String> expected)
      throws Exception {
    ApplicationProcess any = members.values().iterator().next();
    await()
        .atMost(TestBed.TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> {
              String leader = any.ask("leader");
              assertThat(members).containsKey(leader);
              for (var member : members.entrySet()) {
                assertThat(testBed.spans(library.span()))
                    .as(() -> member.getKey() + ", with the log:\n" + member.getValue().log())
                    .anyMatch(of(member.getKey()));
                assertThat(last(testBed, member.getKey()).attributes())
                    .containsEntry(library.leaderKey(), leader)
                    .extractingByKey(library.membersKey(), LIST)
                    .containsExactlyInAnyOrderElementsOf(expected);
              }
            });
    return any.ask("leader");
  }

  private ReceivedSpan last(TestBed testBed, String id) throws Exception {
    return testBed.spans(library.span()).stream().filter(of(id)).reduce((a, b) -> b).orElseThrow();
  }

  private static Predicate<ReceivedSpan> of(String id) {
    return span -> id.equals(span.attributes().get(MEMBER));
  }

  private static Object nodeOf(ReceivedSpan span) {
    return span.resource().getOrDefault("mesh.node.id", span.resource().get("service.instance.id"));
  }
}
