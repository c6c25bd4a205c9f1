package io.meshspan.query.consumers;

import static io.meshspan.query.protocols.StoredSpans.attributes;
import static io.meshspan.query.protocols.StoredSpans.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the answers from checkpoints with those of a new service, which replays everything. */
@Tag("slow")
final class CheckpointTest {
  private static final long START = 1_700_000_000L;
  private static final long SECOND = 1_000_000_000L;
  private static final int CAPACITY = 10_000;
  private static final Resource EU = resource("service.namespace=eu mesh.node.id=b-1");
  private static final Resource US = resource("service.namespace=us mesh.node.id=b-1");

  private final SpanStore store = new MemoryStore(new StoreLimits(CAPACITY, 10, 1 << 28));

  /** The times that the service with checkpoints has read from the store. */
  private final List<TimeRange> reads = new ArrayList<>();

  private final QueryService queries = QueryService.of(recordingReads());
  private int now = 10_000;
  private long spans;

  CheckpointTest() {
    var unused =
        queries.shared(
            Checkpoints.class, () -> new Checkpoints(() -> Instant.ofEpochSecond(START + now)));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private SpanStore recordingReads() {
    return (SpanStore)
        Proxy.newProxyInstance(
            SpanStore.class.getClassLoader(),
            new Class<?>[] {SpanStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("observe")) {
                reads.add(((SpanProjection) arguments[0]).range());
              }
              return method.getName().startsWith("with") ? proxy : method.invoke(store, arguments);
            });
  }

  private static TimeRange range(int from, int to) {
    return new TimeRange((START + from) * SECOND, (START + to) * SECOND);
  }

  private Span span(int second, Resource sender, String name, String attributes) {
    long time = (START + second) * SECOND;
    return Span.builder(new TraceId(1, ++spans), new SpanId(1), name)
        .times(time, time)
        .resource(sender)
        .attributes(attributes(attributes.replace("~", "consumer_group.")))
        .build();
  }

  private Span log(int second, Resource sender, long end) {
    return span(
        second,
        sender,
        "consumer_group.log_status",
        "mesh.node.id=b-1 ~partitions=[orders-0,orders-1] ~offsets.end=[" + end + "," + end + "]");
  }

  /** One of the two parts of a report. */
  private Span part(int second, Resource sender, String group, int partition, long committed) {
    return span(
        second,
        sender,
        "consumer_group.status",
        "mesh.node.id=b-1 messaging.consumer.group.name="
            + group
            + (" ~partition_count=2 ~partitions=[orders-" + partition + "]")
            + (" ~offsets.committed=[" + committed + "]"));
  }

  private List<Span> report(int second, Resource sender, String group, long committed) {
    return List.of(
        part(second, sender, group, 0, committed), part(second, sender, group, 1, committed + 1));
  }

  /** The log grows ever faster. One group keeps up, one is stuck, and one is deleted early. */
  private List<Span> reportsAt(int second, Resource sender) {
    List<Span> reports = new ArrayList<>();
    long end = (long) second * second;
    if (second % 5 == 0) {
      reports.add(log(second, sender, end));
    }
    if (second % 10 == 3) {
      reports.addAll(report(second, sender, "healthy", end * 9 / 10));
      reports.addAll(report(second, sender, "stuck", Math.min(end / 2, 5_000)));
    }
    if (second % 10 == 7 && second < 200) {
      reports.addAll(report(second, sender, "deleted", 10));
    }
    return reports;
  }

  private void send(int from, int to, Resource sender) {
    IntStream.rangeClosed(from, to).forEach(second -> store.append(reportsAt(second, sender)));
  }

  /** Returns the seconds that were read, after checking the answer against a replay. */
  private long ask(QueryService service, TimeRange range) {
    reads.clear();
    Consumers kept = Consumers.of(service, range, "", "", 100);
    QueryService fresh = QueryService.of(store);
    Consumers replayed =
        Consumers.of(service.mesh().map(fresh::inMesh).orElse(fresh), range, "", "", 100);
    assertThat(kept).usingRecursiveComparison().isEqualTo(replayed);
    return reads.stream().mapToLong(each -> each.endEpochNanos() - each.startEpochNanos() + 1).sum()
        / SECOND;
  }

  private long ask(int from, int to) {
    return ask(queries, range(from, to));
  }

  @Test
  void aMovingRangeReadsOnlyItsNewReportsAndThoseThatMayBeDelayed() {
    send(0, 120, EU);
    now = 120;
    assertThat(ask(0, now)).isGreaterThan(120);

    for (now = 137; now < 420; now += 17) {
      send(now - 16, now, EU);
      assertThat(ask(now - 120, now)).as("at %d", now).isEqualTo(17 + 10);
      assertThat(ask(now - 40, now)).as("a shorter range at %d", now).isEqualTo(10);
    }
    assertThat(Consumers.of(queries, range(300, 409), "", "", 100).clusters().get(0).groups())
        .map(each -> each.lag().name() + " " + each.history().samples().size())
        .containsExactly("stuck 11", "healthy 11");
  }

  @Test
  void reportsInAnyOrderAndWithAnyDelayGiveTheAnswerOfAReplay() {
    Random random = new Random(1);
    List<List<Span>> arriving =
        IntStream.range(0, 600).<List<Span>>mapToObj(any -> new ArrayList<>()).toList();
    for (int second = 0; second < 400; second++) {
      for (Span span : reportsAt(second, EU)) {
        arriving.get(second + random.nextInt(random.nextInt(25) == 0 ? 200 : 8)).add(span);
      }
    }

    int resumed = 0;
    for (now = 0; now < 600; now++) {
      store.append(arriving.get(now));
      if (now % 7 == 0 && ask(now - 30 - random.nextInt(2) * 60, now) <= 17) {
        resumed++;
      }
    }

    assertThat(resumed).as("of 86 queries").isBetween(43, 84);
  }

  @Test
  void aLateLogFromBeforeTheRangeChangesTheAgeOfRecords() {
    send(300, 400, EU);
    ask(300, 400);
    store.append(List.of(log(10, EU, 100)));

    assertThat(ask(300, 400)).isPositive();
    assertThat(ask(300, 400)).isZero();
  }

  @Test
  void evictedReportsLeaveTheAnswer() {
    send(0, 100, EU);
    ask(0, 100);
    IntStream.range(0, CAPACITY - 30).forEach(i -> store.append(List.of(span(0, US, "GET", ""))));

    assertThat(ask(0, 100)).isPositive();
  }

  @Test
  void aRangeThatEndsOrBeginsEarlierIsReplayed() {
    send(0, 300, EU);
    ask(100, 200);

    assertThat(ask(100, 199)).isPositive();
    assertThat(ask(99, 200)).isPositive();
    assertThat(ask(150, 200)).isZero();
  }

  @Test
  void keepsOnlyTheCheckpointsThatWereUsedLast() {
    send(0, 600, EU);
    for (int i = 0; i < Checkpoints.MAX_CHECKPOINTS; i++) {
      ask(100 * i, 100 * i + 50);
    }
    ask(0, 50);
    ask(500, 550);

    assertThat(ask(0, 50)).isZero();
    assertThat(ask(100, 150)).isPositive();
  }

  @Test
  void theCheckpointOfAllMeshesServesOneButNotTheOtherWayRound() {
    send(0, 200, EU);
    send(0, 200, US);
    QueryService eu = queries.inMesh(new MeshId("eu"));
    ask(eu, range(0, 50));
    assertThat(ask(0, 100)).isGreaterThan(100);

    assertThat(ask(eu, range(0, 150))).isEqualTo(50);
    assertThat(ask(0, 200)).isEqualTo(50);
  }

  @Test
  void aWatcherStaysTheSourceAcrossACheckpoint() {
    send(0, 100, resource("mesh.watcher.id=first"));
    Resource second = resource("mesh.watcher.id=second");
    store.append(report(99, second, "stuck", 1));
    ask(0, 98);

    assertThat(ask(0, 100)).isEqualTo(2);
  }

  @Test
  void keepsNothingThatWasReadWhileAShardWasDown() {
    record Client(StoreWarnings warnings) implements QueryClient {
      @Override
      public boolean isActive() {
        return true;
      }
    }
    Client client = new Client(new StoreWarnings());
    client.warnings().add(new StoreWarning(StoreWarning.Kind.PARTIAL, "A shard is down."));
    send(0, 100, EU);
    ask(queries.askedBy(client), range(0, 100));

    assertThat(ask(0, 100)).isPositive();
  }

  @Test
  void groupsFromBeforeTheRangeDoNotTakeTheRoomOfNewOnes() {
    for (int i = 0; i < ConsumerCluster.MAX_GROUPS; i++) {
      store.append(List.of(part(0, EU, "old-" + i, 0, 0)));
    }
    ask(0, 100);
    send(100, 130, EU);

    ask(100, 130);

    assertThat(Consumers.of(queries, range(100, 130), "", "", 100).isPartial()).isFalse();
  }

  @Test
  void theRefreshPreparesThePresentOnlyForManyGroups() {
    now = 100;
    send(0, now, EU);
    new ConsumerRefresh(queries).run();
    assertThat(reads).isEmpty();

    for (int i = 0; i < ConsumerRefresh.MIN_RECENT_REPORTS / 2; i++) {
      store.append(report(85, EU, "group-" + i, i));
    }
    new ConsumerRefresh(queries).run();

    assertThat(ask(now - 900, now)).isEqualTo(10);
  }
}
