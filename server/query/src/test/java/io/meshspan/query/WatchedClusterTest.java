package io.meshspan.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.model.consumers.GroupLag;
import io.meshspan.query.consumers.Consumers;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.replication.Broker;
import io.meshspan.query.replication.BrokerRoles;
import io.meshspan.query.replication.Cluster;
import io.meshspan.query.replication.Problem;
import io.meshspan.query.replication.Replication;
import io.meshspan.query.runtime.NodeDetails;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The views of a cluster that watchers report, alone or beside agents. */
final class WatchedClusterTest {
  private static final long START = 1_800_000_000_000_000_000L;
  private static final long SECOND = 1_000_000_000L;
  private static final TimeRange RANGE = new TimeRange(START, START + 600 * SECOND);
  private static final Resource FIRST = resource("mesh.watcher.id", "a");
  private static final Resource OTHER = resource("mesh.watcher.id", "b");
  private static final Resource AGENT = resource("mesh.node.id", "b-1");
  private static final Attribute GROUP = Attribute.of("messaging.consumer.group.name", "billing");

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 1_000, 1 << 28));
  private final QueryService queries = QueryService.of(store);
  private long spans;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void twoWatchersAndAnAgentListEachBrokerOnce() {
    watch(FIRST, 0, 60, 5, "b-1", "b-2");
    watch(OTHER, 2, 62, 5, "b-1", "b-2");
    runAgent(60);

    assertThat(nodes())
        .extracting(NodeRoles::name, NodeRoles::isWatched)
        .containsExactly(tuple("b-1", false), tuple("b-2", true));
    assertThat(cluster().brokers())
        .extracting(Broker::slowCommits, each -> each.report().orElseThrow().stalled())
        .containsExactly(tuple(0L, 0L), tuple(-1L, -1L));
  }

  @Test
  void aChangeThatTwoWatchersSeeCountsOnce() {
    watch(FIRST, 0, 30, 5, "b-1");
    watch(OTHER, 2, 32, 5, "b-1");
    reportChanges(FIRST, 10);
    reportChanges(OTHER, 12);

    assertThat(cluster().brokers().get(0).events()).map(Broker.Event::count).containsExactly(3L);
    assertThat(group(RANGE).detail().orElseThrow().changeCount()).isEqualTo(1);
    assertThat(node("b-1").settings().changes()).hasSize(1);
  }

  @Test
  void aWatcherTakesOverAtOnceFromOneThatHasStopped() {
    reportGroup(FIRST, 0, "ages", 100);
    add(FIRST, 1, "", "mesh.watcher_status", Attribute.of("mesh.watcher.state", "stopped"));
    reportGroup(OTHER, 3, "ages", 103);

    assertThat(group(RANGE).groups().get(0).lag().nanos()).isEqualTo(103 * SECOND);
  }

  @Test
  void slowReadingsLeaveNoGaps() {
    watch(FIRST, 0, 120, 60, "b-1", "b-2");
    runAgent(170);

    assertThat(cluster().problems()).isEmpty();
    assertThat(cluster().brokers().get(1).periods())
        .extracting(Broker.Period::state, Broker.Period::to)
        .containsExactly(tuple("active", START + 170 * SECOND));
  }

  @Test
  void aLostConnectionLeavesTheStateUnknown() {
    watch(FIRST, 0, 20, 5, "b-1", "b-2");
    runAgent(70);

    assertThat(cluster().problems()).isEmpty();
    assertThat(cluster().brokers()).map(Broker::state).containsExactly("active", "");
  }

  @Test
  void showsStoppedBrokersAndOnesThatWereMissingFromTheStart() {
    watch(FIRST, 0, 20, 5, "b-1", "b-2");
    watch(FIRST, 25, 200, 5, "b-1");
    change(25, "b-2", "stopped");
    change(200, "b-3", "missing");

    assertThat(cluster().brokers())
        .map(Broker::state)
        .containsExactly("active", "stopped", "missing");
    assertThat(cluster().problems()).map(Problem::sentence).containsExactly("b-3 is missing.");
    assertThat(nodes()).map(NodeRoles::hasStopped).containsExactly(false, true, false);
    assertThat(nodes().get(2).roles()).singleElement().asString().endsWith(", missing");
  }

  @Test
  void aLagOfHoursIsKnownFromOneReading() {
    reportGroup(FIRST, 0, "ages", 7_200);
    reportGroup(FIRST, 10, "ages", 7_210);
    reportGroup(FIRST, 20, "min_ages", 600);

    assertThat(Stream.of(0, 10, 20))
        .map(second -> new TimeRange(START + second * SECOND, START + (second + 1) * SECOND))
        .map(range -> group(range).groups().get(0).lag())
        .extracting(each -> each.nanos() / SECOND, GroupLag::isLowerBound)
        .containsExactly(tuple(7_200L, false), tuple(7_210L, false), tuple(600L, true));
  }

  @Test
  void aNodeHasOnlyItsOwnDisksAndNoEvidence() {
    watch(FIRST, 0, 10, 5, "b-1", "b-2");
    for (String broker : List.of("b-1", "b-2")) {
      add(
          FIRST,
          5,
          broker,
          "mesh.disk_status",
          Attribute.of("mesh.disk.directory", "/" + broker),
          Attribute.of("mesh.disk.size", 100),
          Attribute.of("mesh.disk.free", 30));
    }
    reportChanges(FIRST, 10);

    assertThat(node("b-1").resources())
        .extracting(each -> each.title(), each -> each.newest().used())
        .containsExactly(tuple("disk space on /b-1", 70L));
    assertThat(node("b-1").reportsEvidence()).isFalse();
  }

  private Cluster cluster() {
    return Replication.of(queries, RANGE, "").clusters().get(0);
  }

  private List<NodeRoles> nodes() {
    return BrokerRoles.nodes(queries, RANGE).nodes();
  }

  private NodeDetails.Found node(String name) {
    return NodeDetails.of(queries, RANGE, name).node().orElseThrow();
  }

  private Consumers.ClusterGroups group(TimeRange range) {
    return Consumers.of(queries, range, "billing", "", 10).clusters().get(0);
  }

  private void watch(Resource watcher, int from, int to, int period, String... brokers) {
    for (int second = from; second <= to; second += period) {
      for (String broker : brokers) {
        add(watcher, second, broker, "replication.status");
      }
      add(
          watcher,
          second,
          "",
          "mesh.watcher_status",
          Attribute.of("mesh.watcher.state", "connected"),
          Attribute.of("mesh.watcher.period", period));
    }
  }

  private void runAgent(int seconds) {
    IntStream.rangeClosed(0, seconds).forEach(at -> add(AGENT, at, "b-1", "replication.status"));
  }

  private void change(int second, String broker, String state) {
    add(
        FIRST,
        second,
        broker,
        "replication.broker_change",
        Attribute.of("replication.broker.id", broker),
        Attribute.of("replication.broker.state", state));
  }

  private void reportChanges(Resource watcher, int second) {
    reportGroup(watcher, second, "ages", 100);
    add(watcher, second, "b-1", "consumer_group.member_change", GROUP);
    add(
        watcher,
        second,
        "b-1",
        "replication.leader_change",
        Attribute.of("replication.leader.id", "b-1"),
        Attribute.of("replication.partitions.count", 3));
    add(
        watcher,
        second,
        "b-1",
        "runtime.settings",
        Attribute.of("runtime.settings.scope", "server"),
        list("runtime.settings.names", "threads"),
        list("runtime.settings.previous", 8),
        list("runtime.settings.values", 4));
  }

  private void reportGroup(Resource watcher, int second, String column, int age) {
    Attribute partitions = list("consumer_group.partitions", "orders-0");
    add(
        watcher,
        second,
        "b-1",
        "consumer_group.log_status",
        partitions,
        list("consumer_group.offsets.end", 900 + second));
    add(
        watcher,
        second,
        "b-1",
        "consumer_group.status",
        GROUP,
        partitions,
        list("consumer_group.offsets.committed", 5),
        list("consumer_group.offsets." + column, age));
  }

  private void add(Resource sender, int second, String node, String name, Attribute... more) {
    spans++;
    Stream<Attribute> id =
        node.isEmpty() ? Stream.of() : Stream.of(Attribute.of("mesh.node.id", node));
    store.append(
        List.of(
            Span.builder(new TraceId(1, spans), new SpanId(spans), name)
                .times(START + second * SECOND, START + second * SECOND)
                .resource(sender)
                .attributes(Stream.concat(id, Stream.of(more)).toList())
                .build()));
  }

  private static Attribute list(String key, Object value) {
    return new Attribute(
        key,
        new AttributeValue.ArrayValue(List.of(new AttributeValue.StringValue(value.toString()))));
  }

  private static Resource resource(String key, String id) {
    return new Resource(List.of(Attribute.of("service.name", "log"), Attribute.of(key, id)));
  }
}
