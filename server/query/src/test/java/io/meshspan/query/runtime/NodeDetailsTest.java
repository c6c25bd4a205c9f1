package io.meshspan.query.runtime;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static io.meshspan.query.protocols.StoredSpans.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.runtime.ResourceUse;
import io.meshspan.query.QueryService;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.protocols.Meshes;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.protocols.StoredSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeDetailsTest {
  private static final String FAILED =
      "runtime.exit.reason=exit process.exit.code=1 runtime.uptime=3 runtime.node.pending=true exception.type=a.LockException ";
  private final StoredSpans stored = new StoredSpans();
  private final Resource member =
      resource("service.name=db service.namespace=db-eu mesh.node.id=db-2 service.version=4.1");
  private final Resource pending = resource("service.name=db");

  @AfterEach
  void close() {
    stored.close();
  }

  private NodeDetails.Found node(String name) {
    return NodeDetails.of(stored.queries(), until(900), name).node().orElseThrow();
  }

  private void status(int second, Resource process, int uptime) {
    stored.add(second, process, "runtime.status", "runtime.launch.id=a runtime.uptime=" + uptime);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedStartJoinsTheNodeWithItsLaunchId(boolean hasBackendRestarted) {
    status(-60, member, 5000);
    stored.add(100, pending, "runtime.exit", FAILED + "runtime.launch.id=a");
    QueryService all =
        hasBackendRestarted ? stored.queries().withNodes(new NodeDirectory()) : stored.queries();

    assertThat(Meshes.of(all, until(900)).sorted()).containsExactly(new MeshId("db-eu"));
    for (QueryService queries : List.of(all, all.inMesh(new MeshId("db-eu")))) {
      assertThat(NodeRoles.of(queries, until(900)).nodes())
          .map(NodeRoles::name)
          .containsExactly("db-2");
      assertThat(NodeDetails.of(queries, until(900), "db-2").node().orElseThrow().events())
          .map(ProcessEvent::sentence)
          .containsExactly(
              "Exited with code 1 after 3.0 s: the program called exit; last error: LockException.",
              "Started.");
    }
  }

  @Test
  void aNewProcessIsItsExpectedNodeOrItsServiceButAToolIsNoNode() {
    status(10, member, 5000);
    stored.add(
        100, pending, "runtime.exit", FAILED + "runtime.launch.id=b runtime.node.expected=db-3");
    stored.add(110, pending, "runtime.exit", FAILED + "runtime.launch.id=c");
    stored.add(
        120, resource("service.name=dump"), "runtime.exit", FAILED + "runtime.process.kind=tool");

    assertThat(NodeRoles.of(stored.queries(), until(900)).nodes())
        .map(NodeRoles::name)
        .containsExactly("db", "db-2", "db-3");
    assertThat(node("db-3@db-eu").events()).hasSize(2);
    assertThat(node("db").events()).hasSize(2);
    assertThat(node("db-2").events()).isEmpty();
    assertThat(node("db-2").version()).contains("4.1");
  }

  @Test
  void eachProcessStartsAndEndsOnceAndAStartAfterNoExitIsACrash() {
    status(10, member, 5000);
    status(102, member, 2);
    stored.add(104, member, "mesh.node_start", "");
    stored.add(150, member, "mesh.node_pause", "");
    stored.add(200, member, "mesh.node_stop", "");
    stored.add(230, member, "runtime.exit", "runtime.exit.reason=signal runtime.uptime=130.002");
    assertThat(node("db-2").summary().hasStopped()).isTrue();
    stored.add(300, member, "mesh.node_start", "");

    assertThat(node("db-2").events())
        .map(each -> each.type().name())
        .containsExactly("START", "EXIT", "PAUSE", "START_AFTER_CRASH");
  }

  @Test
  void aReplicaIsFoundByItsNameInFindingsAndAnAmbiguousNameGetsSuggestions() {
    stored.add(10, resource("service.name=web service.instance.id=a"), "GET", "");
    assertThat(node("web a").names()).containsExactly("web", "web a");
    status(20, resource("service.name=web service.instance.id=b"), 5);
    status(20, member, 5);

    assertThat(node("web a").reportsEvidence()).isFalse();
    assertThat(node("web b").reportsEvidence()).isTrue();
    assertThat(NodeDetails.of(stored.queries(), until(900), "web").suggestions())
        .containsExactly("web a", "web b");
    assertThat(NodeDetails.of(stored.queries(), until(900), "wep").suggestions())
        .containsExactly("web a", "web b", "db-2@db-eu");
  }

  private void message(int second, String id, int age, int seriesAge, String more) {
    stored.add(
        second,
        member,
        "runtime.message",
        "%s runtime.message.id=%s runtime.message.age=%d runtime.message.series.age=%d runtime.uptime=%d runtime.message.count=2"
            .formatted(more, id, age, seriesAge, second + 1000));
  }

  @Test
  void newMessagesComeFirstAndKeepTheStackOfAnEarlierReport() {
    String stack = "frame".repeat(200);
    message(5, "fresh", 0, 0, "exception.stacktrace=" + stack);
    message(65, "fresh", 60, 60, "");
    message(70, "back", 500, 3, "runtime.message.total=9");
    message(80, "old", 500, 500, "runtime.message.level=error");
    message(800, "boot", 1, 1, "runtime.uptime=4");

    List<NodeMessages.Message> messages = node("db-2").messages();
    assertThat(messages)
        .map(each -> each.id() + " " + each.novelty())
        .containsExactly("fresh NEW", "back RETURNED", "old KNOWN", "boot STARTUP");
    assertThat(messages.get(0).stack()).isEqualTo(stack);
    assertThat(messages.get(0).counts()).startsWith(2L, 0L, 2L, 0L);
  }

  @Test
  void aMessageThatWasLastLoggedBeforeTheRangeIsLeftOut() {
    message(5, "earlier", 20, 20, "runtime.message.idle_time=20");
    message(5, "within", 20, 20, "runtime.message.idle_time=2");

    assertThat(node("db-2").messages()).map(NodeMessages.Message::id).containsExactly("within");
  }

  private void report(int second, Resource process, String span, String attributes) {
    stored.add(second, process, span, (" " + attributes).replace(" ", " " + span + "."));
  }

  @Test
  void countersThatStillStandOutComeFirstUntilTheirProcessEnds() {
    report(100, member, "runtime.counter", "name=reads subject=a value=2");
    report(160, member, "runtime.counter", "name=reads subject=b value=3");
    report(160, member, "runtime.counter", "name=writes value=1");
    report(700, member, "runtime.counter", "name=errors value=9 age=10");
    report(890, member, "runtime.counter", "name=writes value=80 usual=1 age=600");
    report(880, member, "runtime.counter", "name=writes value=70 usual=1 age=590");

    assertThat(node("db-2").counters())
        .map(NodeCounters.Reading::title)
        .containsExactly("reads of b");
    assertThat(node("db-2").unusualCounters())
        .map(each -> each.sentence() + " " + each.isOngoing())
        .containsExactly("writes: 80, usually 1. true", "errors: 9. false");
    stored.add(897, member, "runtime.exit", "runtime.exit.reason=halt");
    assertThat(node("db-2").unusualCounters())
        .map(Anomaly::isOngoing)
        .containsExactly(false, false);
  }

  @Test
  void theResourceThatIsClosestToItsLimitComesFirst() {
    report(900, member, "runtime.resources", "names=[a,b,c] used=[50,20,9] limits=[0,100,10]");

    assertThat(node("db-2").resources())
        .map(NodeResources.Use::title)
        .containsExactly("c", "b", "a");
  }

  @Test
  void aResourceHasItsUnitAndTheHighestReportOfEachStepAtItsOwnTime() {
    report(100, member, "runtime.resources", "names=[heap] used=[70] limits=[100]");
    report(101, member, "runtime.resources", "names=[heap] used=[50] limits=[100]");
    report(800, member, "runtime.resources", "names=[heap] used=[0] limits=[100]");

    NodeResources.Use heap = node("db-2").resources().get(0);
    assertThat(heap.unit()).isEqualTo(ResourceUse.Unit.BYTES);
    assertThat(heap.series())
        .containsExactly(
            new PeakSeries.Point(until(100).endEpochNanos(), 70),
            new PeakSeries.Point(until(800).endEpochNanos(), 0));
  }

  @Test
  void theTrendOfACounterGoesOnWhileItStandsOut() {
    report(100, member, "runtime.counter", "name=queue role=backlog value=2");
    report(890, member, "runtime.counter", "name=queue role=backlog value=80 usual=2 age=60");
    report(890, member, "runtime.counter", "name=task state=failed value=1 age=60");

    assertThat(node("db-2").counterTrends())
        .singleElement()
        .satisfies(
            queue -> {
              assertThat(queue.isUnusual()).isTrue();
              assertThat(queue.series()).map(PeakSeries.Point::value).containsExactly(2.0, 80.0);
            });
    assertThat(node("db-2").unusualCounters())
        .map(each -> each.title() + "|" + each.figures() + "|" + each.baseline())
        .containsExactlyInAnyOrder("queue|80|2", "task|failed|");
  }

  @Test
  void aPauseIsNamedAfterGcOnlyIfGcTookNearlyAllOfIt() {
    stored.add(100, member, "mesh.node_pause", "mesh.pause.gc_time=0.001");
    stored.add(200, member, "mesh.node_pause", "mesh.pause.gc_time=0.0005");

    assertThat(node("db-2").events()).map(ProcessEvent::title).containsExactly("Pause", "GC pause");
  }

  @Test
  void theSeriesOfPausesAlsoHasThoseThatAreTooOldToBeListed() {
    for (int second = 10; second <= 300; second += 10) {
      stored.add(second, member, "mesh.node_pause", "");
    }

    assertThat(node("db-2").events()).hasSize(20);
    assertThat(node("db-2").pauses())
        .hasSize(30)
        .startsWith(new PeakSeries.Point(until(10).endEpochNanos(), 0.001));
  }

  @Test
  void ofVeryManyCountersTheNewestAreListed() {
    for (int i = 0; i < 250; i++) {
      report(i, member, "runtime.counter", "value=1 age=5 name=c" + i);
    }

    assertThat(node("db-2").unusualCounters())
        .hasSize(100)
        .map(Anomaly::sentence)
        .startsWith("c249: 1.");
    assertThat(node("db-2").isPartial()).isTrue();
  }

  @Test
  void reportsWithoutAttributesDoNotBreakThePage() {
    for (String name : List.of("counter", "resources", "shortage", "settings")) {
      stored.add(100, member, "runtime." + name, "");
    }
    report(100, member, "runtime.counter", "name=errors age=5");

    assertThat(node("db-2").resources()).isEmpty();
    assertThat(node("db-2").counters()).isEmpty();
  }

  private void threads(int second, Resource process, int count) {
    report(
        second, process, "runtime.settings", "scope=server names=[threads] values=[" + count + "]");
  }

  @Test
  void aChangeAtARestartIsFoundFromASnapshotBeforeTheRange() {
    threads(-3000, member, 4);
    threads(-2000, member, 8);
    threads(100, member, 1);

    assertThat(node("db-2").settings().changes())
        .map(SettingsScan.Change::sentence)
        .containsExactly("threads of db-2 changed from 8 to 1 at a restart.");
  }

  @Test
  void peersAreTheRecentNodesOfItsServiceAndMesh() {
    String peer = "service.name=db service.namespace=db-eu mesh.node.id=";
    threads(100, member, 1);
    threads(-100, resource(peer + "db-1"), 8);
    threads(-2000, resource(peer + "gone"), 8);
    threads(100, resource("service.name=web " + peer + "web-1"), 8);
    threads(100, resource("service.namespace=db-us " + peer + "db-9"), 8);
    assertThat(node("db-2").settings().differences()).isEmpty();

    threads(200, resource(peer + "db-3"), 8);
    assertThat(node("db-2").settings().differences())
        .map(SettingsScan.Difference::sentence)
        .containsExactly("threads is 1 on db-2, but 8 on 2 peers.");
  }

  @Test
  void aLongListIsCutAndSaysSo() {
    for (int i = 0; i < 101; i++) {
      message(i, "m" + i, 0, 0, "");
    }

    assertThat(node("db-2").messages()).hasSize(100);
    assertThat(node("db-2").isPartial()).isTrue();
  }

  @Test
  void reportsOfOneStallAreMergedAndItEndsWithItsProcess() {
    String stall = "runtime.stall.activity=lock runtime.stall.time=";
    stored.add(100, member, "runtime.thread_stall", stall + 5);
    stored.add(890, member, "runtime.thread_stall", stall + "5 code.stacktrace=here");
    stored.add(895, member, "runtime.thread_stall", stall + 10);
    assertThat(node("db-2").stalls())
        .map(each -> each.stack() + ":" + each.isOngoing())
        .containsExactly("here:true", ":false");

    stored.add(897, member, "runtime.exit", "runtime.exit.reason=halt");
    assertThat(node("db-2").stalls())
        .map(NodeStalls.Stall::isOngoing)
        .containsExactly(false, false);
  }
}
