package io.meshspan.query.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers.GroupHistory;
import io.meshspan.query.consumers.LagHistory.LagSample;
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

final class ConsumersTest {
  private static final long START = 1_800_000_000_000_000_000L;
  private static final long SECOND = 1_000_000_000L;

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 1_000, 1 << 28));
  private final Resource broker = new Resource(List.of(Attribute.of("service.name", "broker-1")));
  private long spans;

  @AfterEach
  void close() {
    store.close();
  }

  private void add(int second, String name, Attribute... attributes) {
    spans++;
    store.append(
        List.of(
            Span.builder(new TraceId(1, spans), new SpanId(spans), "consumer_group." + name)
                .times(START + second * SECOND, START + second * SECOND)
                .resource(broker)
                .attributes(List.of(attributes))
                .build()));
  }

  private static Attribute list(String key, Object... values) {
    return new Attribute(
        "consumer_group." + key,
        new AttributeValue.ArrayValue(
            Stream.of(values)
                .<AttributeValue>map(each -> new AttributeValue.StringValue(each.toString()))
                .toList()));
  }

  /** One record is written each second. */
  private void log(int second) {
    add(second, "log_status", list("partitions", "orders-1"), list("offsets.end", second));
  }

  private void status(int second, String state, long committed) {
    add(
        second,
        "status",
        Attribute.of("messaging.consumer.group.name", "billing"),
        Attribute.of("consumer_group.state", state),
        list("partitions", "orders-1", "orders-10"),
        list("offsets.committed", committed));
  }

  private Consumers read(int seconds, String group, String filter) {
    return Consumers.of(
        QueryService.of(store), new TimeRange(START, START + seconds * SECOND), group, filter, 100);
  }

  @Test
  void readsOnlyTheNewestReportsOfALongRange() {
    IntStream.range(0, 24_000).forEach(this::log);
    status(100, "stable", 0);
    status(23_990, "stable", 23_900);

    Consumers found = read(24_000, "", "");

    assertThat((found.readFrom().orElseThrow() - START) / SECOND).isBetween(3_940L, 4_060L);
    assertThat(found.clusters().get(0).groups().get(0).history().samples())
        .map(LagSample::records)
        .containsExactly(90L);
  }

  @Test
  void aStepKeepsItsPeakButTheGroupItsLastLag() {
    for (int second = 0; second < 100; second += 10) {
      log(second);
      status(second, "stable", second == 50 ? 20 : second);
    }

    GroupHistory group = read(86_400, "", "").clusters().get(0).groups().get(0);

    assertThat(group.history().samples()).map(LagSample::records).containsExactly(30L);
    assertThat(group.lag().records()).isZero();
  }

  @Test
  void aStateLastsUntilTheNextButNotAcrossMissingReports() {
    IntStream.of(0, 10, 30, 40, 200, 210).forEach(second -> status(second, "stable", 0));
    status(20, "rebalancing", 0);

    assertThat(read(300, "billing", "").clusters().get(0).detail().orElseThrow().states())
        .map(
            each ->
                each.state()
                    + " "
                    + (each.from() - START) / SECOND
                    + "-"
                    + (each.to() - START) / SECOND)
        .containsExactly("stable 0-20", "rebalancing 20-30", "stable 30-40", "stable 200-210");
  }

  @Test
  void aDeletedGroupLeavesTheListButCanBeAskedFor() {
    status(0, "empty", 0);
    log(200);

    assertThat(read(300, "", "").clusters().get(0).groups()).isEmpty();
    assertThat(read(300, "billing", "").clusters().get(0).detail()).isPresent();
  }

  @Test
  void theWholeNameOfAPartitionSelectsOnlyIt() {
    status(0, "stable", 0);

    assertThat(
            read(10, "billing", "orders-1").clusters().get(0).detail().orElseThrow().partitions())
        .map(each -> each.lag().partition())
        .containsExactly("orders-1");
  }

  @Test
  void malformedReportsGiveNoLag() {
    add(0, "status");
    add(0, "log_status", list("partitions", "orders-1", "orders-10"), list("offsets.end", "many"));
    status(1, "stable", 5);

    assertThat(read(10, "", "").clusters().get(0).groups())
        .map(each -> each.lag().isKnown())
        .containsExactly(false);
  }
}
