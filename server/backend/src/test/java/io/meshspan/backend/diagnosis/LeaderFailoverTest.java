package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.summary.Verdict;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two backends on one store, on simulated time, while backends and shards fail. */
final class LeaderFailoverTest {
  private final SimulatedTime time = new SimulatedTime();
  private final SimulatedShards shards = new SimulatedShards(time);
  private final Set<String> unreachableForFirst = new HashSet<>();
  private final Deque<SharedDiagnosis> running = new ArrayDeque<>();

  /** The outcome that each running node reports four times a second. */
  private final Map<String, String> outcomes = new TreeMap<>();

  /** Nodes whose exporters wait before they retry. */
  private final Set<String> backingOff = new HashSet<>();

  private final List<Span> unsent = new ArrayList<>();
  private long lastId;
  private SharedDiagnosis first;
  private SharedDiagnosis second;

  @BeforeEach
  void startALeaderAndAStandby() {
    first = start(unreachableForFirst);
    run(5);
    second = start(Set.of());
    run(5);
    assertThat(leaders()).containsExactly(first);
  }

  @AfterEach
  void stop() {
    running.forEach(SharedDiagnosis::close);
  }

  @Test
  void aLeaderThatStopsIsReplacedBeforeItsHeartbeatTimesOut() {
    first.close();
    run(3);

    assertThat(leaders()).containsExactly(second);
  }

  @Test
  void aStandbyTakesOverAfterTheTimeoutAndKeepsTheIdsOfFindings() {
    outcomes.put("oslo", "failed");
    run(5);
    assertThat(findings(second)).containsExactly("1 stall oslo open");

    unreachableForFirst.addAll(Set.of("a", "b"));
    outcomes.put("pune", "failed");
    run(6);
    assertThat(second.source().isLeader()).isFalse();
    assertThat(blindSpots(first)).contains(BlindSpot.Reason.STORE_UNREACHABLE);
    assertThat(blindSpots(second)).contains(BlindSpot.Reason.NO_SPEAKER);
    run(6);
    assertThat(findings(second)).containsExactly("1 stall oslo open", "2 stall pune open");

    unreachableForFirst.clear();
    run(3);
    assertThat(leaders()).containsExactly(second);
    assertThat(findings(first)).isEqualTo(findings(second));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void anAcceptanceReachesTheLeaderOrItsSuccessor(boolean isLeaderCutOff) {
    outcomes.put("oslo", "failed");
    run(20);
    outcomes.clear();
    run(100);
    List<Finding> unverified =
        second.source().findings().stream().filter(Finding::isAcceptable).toList();
    assertThat(unverified).map(each -> each.report().kind()).containsExactly("stall");

    if (isLeaderCutOff) {
      unreachableForFirst.addAll(Set.of("a", "b"));
    }
    second.source().accept(unverified, "ada");
    run(3);
    unreachableForFirst.addAll(Set.of("a", "b"));
    run(20);

    assertThat(second.source().isLeader()).isTrue();
    assertThat(second.source().findings())
        .filteredOn(each -> each.report().kind().equals("stall"))
        .map(each -> each.id() + " " + each.state().phase() + " " + each.state().acceptedBy())
        .containsExactly(unverified.get(0).id() + " ACCEPTED ada");
  }

  @Test
  void aLeaderThatLosesAShardWhichOthersReachStepsDown() {
    unreachableForFirst.add("a");
    run(6);
    assertThat(leaders()).containsExactly(first);

    run(8);
    assertThat(leaders()).containsExactly(second);
  }

  @Test
  void outagesOfShardsAreNoFaultsOfNodesAndHideNone() {
    List.of("oslo", "lima", "pune", "kyiv", "baku").forEach(node -> outcomes.put(node, "healthy"));
    run(8);
    shards.stop("a");
    run(20);
    assertThat(blindSpots(second)).isEmpty();
    outcomes.remove("baku");
    run(20);
    assertThat(findings(second)).containsExactly("1 silent baku open");

    shards.stop("b");
    run(5);
    assertThat(blindSpots(second)).contains(BlindSpot.Reason.STORE_UNREACHABLE);
    backingOff.add("oslo");
    shards.start("a");
    shards.start("b");
    run(10);
    backingOff.clear();
    run(10);
    assertThat(blindSpots(second)).isEmpty();
    assertThat(findings(second)).containsExactly("1 silent baku open");

    assertThat(second.source().forget(MeshId.DEFAULT, "baku")).isTrue();
    run(4);
    assertThat(findings(second)).containsExactly("1 silent baku over");
  }

  @Test
  void eachBackendHasTheLeadersVerdictUnlessItIsCutOff() {
    List.of("oslo", "lima").forEach(node -> outcomes.put(node, "healthy"));
    run(20);
    assertThat(List.of(first, second)).map(this::verdict).containsOnly("ok 2/2");

    unreachableForFirst.addAll(Set.of("a", "b"));
    run(6);
    assertThat(List.of(first, second)).map(this::verdict).containsOnly("no data –");

    run(60);
    assertThat(List.of(first, second)).map(this::verdict).containsExactly("no data –", "ok 2/2");
  }

  private String verdict(SharedDiagnosis of) {
    JsonNode verdict =
        new Verdict(
                of.source().vitals(),
                of.source().coverage(),
                time.now(),
                each -> Optional.of(each.title()))
            .write(List.of(), Optional.empty());
    return verdict.get("state").asText() + " " + verdict.at("/clusters/0/figures/0/text").asText();
  }

  @Test
  @Tag("slow")
  void nodesThatDieWhileNoBackendRunsAreReportedByTheNextLeader() {
    List.of("oslo", "baku").forEach(node -> outcomes.put(node, "healthy"));
    run(150);
    running.forEach(SharedDiagnosis::close);
    outcomes.clear();
    run(200);

    SharedDiagnosis next = start(Set.of());
    run(200);

    assertThat(findings(next)).containsExactly("1 no-data baku open", "2 no-data oslo open");
    assertThat(next.source().forget(MeshId.DEFAULT, "mesh")).isTrue();
    run(4);
    assertThat(findings(next)).containsExactly("1 no-data baku over", "2 no-data oslo over");
  }

  private SharedDiagnosis start(Set<String> unreachable) {
    SharedDiagnosis diagnosis =
        SharedDiagnosis.open(
            shards.connect(unreachable),
            new SharedDiagnosis.Observers(
                new NodeDirectory(), new ServerAddresses(100), batch -> {}),
            DiagnosisSettings.DEFAULTS,
            time);
    diagnosis.start(AlertingConfig.none(), URI.create("http://page"), Explanations.NONE);
    running.push(diagnosis);
    return diagnosis;
  }

  private void run(int seconds) {
    for (int i = 0; i < 4 * seconds; i++) {
      outcomes.forEach((node, outcome) -> unsent.add(cycle(node, outcome)));
      List<Span> due =
          unsent.stream().filter(each -> !backingOff.contains(each.service())).toList();
      if (!due.isEmpty() && shards.insert(due)) {
        unsent.removeIf(each -> !backingOff.contains(each.service()));
      }
      time.advance(Duration.ofMillis(250));
    }
  }

  private Span cycle(String node, String outcome) {
    lastId++;
    return Span.builder(new TraceId(1, lastId), new SpanId(lastId), "mape_k.cycle")
        .times(time.now() - MILLI, time.now())
        .resource(
            new Resource(
                List.of(Attribute.of("service.name", node), Attribute.of("mesh.node.id", node))))
        .attributes(List.of(Attribute.of("mape_k.cycle.outcome", outcome)))
        .build();
  }

  private List<SharedDiagnosis> leaders() {
    return running.stream().filter(each -> each.source().isLeader()).toList();
  }

  private static List<String> findings(SharedDiagnosis of) {
    return of.source().findings().stream()
        .map(
            each ->
                "%d %s %s %s"
                    .formatted(
                        each.id(),
                        each.report().kind(),
                        each.report().subjectTexts().get(0),
                        each.isOpen() ? "open" : "over"))
        .toList();
  }

  private static List<BlindSpot.Reason> blindSpots(SharedDiagnosis of) {
    return of.source().coverage().blindSpots().stream().map(BlindSpot::reason).toList();
  }
}
