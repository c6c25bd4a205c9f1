package io.meshspan.agent.ratis;

import static io.meshspan.agent.ratis.NotesGroup.traceOf;
import static io.meshspan.agent.ratis.NotesGroup.write;
import static org.apache.ratis.rpc.SupportedRpcType.GRPC;
import static org.apache.ratis.rpc.SupportedRpcType.NETTY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.agent.ratis.Setup.Way;
import io.meshspan.examples.notes.Notes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the backend shows of a Ratis cluster, by library and by agent. */
@Timeout(300) // s
@Tag("rounds")
@Tag("cluster")
final class RatisIsTracedIT {
  private static final List<String> SERVERS = List.of("n0", "n1", "n2");

  @AutoClose private final TestBed testBed = TestBed.start();
  @TempDir Path directory;

  static Stream<Setup> setups() {
    return Setup.allInSoak(
        Setup.VERSIONS,
        new Setup(Way.AGENT, Setup.OLDEST, GRPC),
        new Setup(Way.STANDALONE, Setup.NEWEST, GRPC),
        new Setup(Way.LIBRARY, Setup.OLDEST, NETTY));
  }

  @ParameterizedTest
  @MethodSource("setups")
  void aRequestLeadsToItsCommitOnEveryServerAcrossAFailover(Setup setup) throws Exception {
    NotesGroup group = new NotesGroup(testBed, setup, directory, 3);
    ApplicationProcess traced = group.run(group.traced());
    for (String id : SERVERS) {
      group.start(traced, id);
    }
    String first = write(traced, "a");
    awaitCommits(first);
    awaitReplications(first);

    String leader = group.awaitLeader();
    for (String id : SERVERS) {
      testBed.awaitSpan(
          "raft.status",
          span -> has(span, "mesh.node.id", id) && has(span, "raft.leader.id", leader));
    }
    group.stop(leader);
    String command = setup.transport() == GRPC ? "write-async" : "write";
    String crossing = traceOf(traced.ask(command + " b"), "b");
    group.start(traced, leader);
    awaitCommits(crossing);
    testBed.awaitSpan(
        "raft.leader_election",
        span -> has(span, "raft.election.outcome", "won") && !has(span, "mesh.node.id", leader));

    if (setup.seesVotes()) {
      Instant withoutMajority = Instant.now();
      group.stop("n1");
      group.stop("n2");
      testBed.awaitSpan(
          "raft.pre_vote",
          span ->
              has(span, "raft.pre_vote.outcome", "unanswered")
                  && Instant.EPOCH.plusNanos(span.startEpochNanos()).isAfter(withoutMajority));
    }
    assertThat(testBed.spans())
        .filteredOn(span -> span.name().startsWith("raft."))
        .allMatch(span -> has(span, "raft.group.id", Notes.GROUP.toString()))
        .anyMatch(span -> span.attributes().containsKey("raft.log.flush_time"))
        .anyMatch(span -> span.attributes().containsKey("raft.entries.replayed"));
    assertThat(traced.log()).doesNotContain("tracing of Ratis failed", "not traced");
  }

  @ParameterizedTest
  @ValueSource(strings = {Setup.OLDEST, Setup.NEWEST})
  @Tag("soak")
  void theAgentFollowsLocalAndRefusedWrites(String version) throws Exception {
    NotesGroup group = new NotesGroup(testBed, new Setup(Way.AGENT, version, GRPC), directory, 1);
    ApplicationProcess traced = group.run(group.traced());
    group.start(traced, "n0");
    group.awaitLeader();

    String local = traceOf(traced.ask("submit a n0"), "a");
    assertThat(traced.ask("write refused")).contains("no such note");

    awaitCommits(local, List.of("n0"));
    awaitCommits(testBed.awaitSpan("raft.write", ReceivedSpan::isError).traceId(), List.of("n0"));
    assertThat(testBed.query("/api/meshspan/nodes").path("nodes").findValuesAsText("name"))
        .as("the process is not listed beside its server")
        .containsExactly("n0");
  }

  @Test
  @Tag("soak")
  void nothingIsTracedTwiceByTheLibraryUnderTheAgent() throws Exception {
    NotesGroup group =
        new NotesGroup(testBed, new Setup(Way.AGENT, Setup.NEWEST, GRPC), directory, 1);
    ApplicationProcess traced = group.run(NotesGroup.withLibrary(group.withAgent()));
    group.start(traced, "n0");

    write(traced, "a");
    group.stop("n0");
    traced.finish();

    assertThat(testBed.spans())
        .extracting(ReceivedSpan::name)
        .filteredOn(name -> name.startsWith("raft.") && !name.equals("raft.status"))
        .containsExactlyInAnyOrder("raft.leader_election", "raft.write", "raft.commit");
  }

  private void awaitCommits(String request) {
    awaitCommits(request, SERVERS);
  }

  /** Follows the links as the page does: from the request to each commit, and back. */
  private void awaitCommits(String request, List<String> servers) {
    testBed.awaitSpan("raft.write", span -> span.traceId().equals(request));
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(
            () -> {
              Set<String> committed = new TreeSet<>();
              for (JsonNode link : only(spansOf(request), "raft.write").path("linkedFrom")) {
                if (link.path("name").asText().equals("raft.commit")) {
                  JsonNode commit = only(spansOf(link.path("traceId").asText()), "raft.commit");
                  assertThat(commit.path("links").findValuesAsText("traceId")).contains(request);
                  committed.add(link.path("nodeId").asText());
                }
              }
              assertThat(committed).containsExactlyElementsOf(servers);
            });
  }

  /** The request's waterfall has each follower's span below the leader's, below the write. */
  private void awaitReplications(String request) {
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(
            () -> {
              List<JsonNode> spans = spansOf(request + "?replications=true");
              List<JsonNode> received =
                  childrenOf(only(spans, "raft.write"), spans)
                      .flatMap(sent -> childrenOf(sent, spans))
                      .toList();
              assertThat(received).allMatch(span -> span.path("kind").asText().equals("SERVER"));
              assertThat(received.stream().map(span -> span.path("nodeId").asText()).distinct())
                  .hasSizeGreaterThanOrEqualTo(2);
            });
  }

  private List<JsonNode> spansOf(String trace) throws IOException, InterruptedException {
    JsonNode spans = testBed.query("/api/meshspan/traces/" + trace).path("spans");
    return StreamSupport.stream(spans.spliterator(), false).toList();
  }

  private static Stream<JsonNode> childrenOf(JsonNode parent, List<JsonNode> spans) {
    return spans.stream().filter(span -> span.path("parentSpanId").equals(parent.path("spanId")));
  }

  private static JsonNode only(List<JsonNode> spans, String name) {
    List<JsonNode> named =
        spans.stream().filter(span -> span.path("name").asText().equals(name)).toList();
    assertThat(named).as(name).hasSize(1);
    return named.get(0);
  }

  private static boolean has(ReceivedSpan span, String attribute, String value) {
    return value.equals(span.attributes().get(attribute));
  }
}
