package io.meshspan.query.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.query.QueryService;
import io.meshspan.query.partitions.PartitionState.State;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicStatesTest {
  private static final long START = 1_800_000_000_000_000_000L;
  private static final long SECOND = 1_000_000_000L;
  private static final TimeRange RANGE = new TimeRange(START, START + 900 * SECOND);

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 1_000, 1 << 28));
  private final QueryService queries = QueryService.of(store);
  private long spans;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aPartitionHasItsReplicasIsrOffsetsAndRate() {
    for (int second = 0; second <= 60; second += 5) {
      log("b-1", second, "orders-10", 1, "0 1 2");
      log("b-2", second, "orders-2", 1, "2 0 1");
      log("b-2", second, "orders-eu-0", 1, "0");
    }
    log("b-1", 61, "orders-10", 1, "0 2");

    TopicState topic = topic("orders");

    assertThat(topic.state()).isEqualTo(State.UNDER_REPLICATED);
    assertThat(topic.underReplicatedCount()).contains(1L);
    assertThat(topic.replicationFactor()).contains(3);
    assertThat(topic.recordsPerSecond()).contains(20.0);
    assertThat(topic.partitions().orElseThrow())
        .extracting(
            PartitionState::name,
            PartitionState::leader,
            each -> each.inSync().orElseThrow(),
            PartitionState::startOffset,
            PartitionState::endOffset)
        .containsExactly(
            tuple("orders-10", "b-1", List.of("b-1", "b-3"), 7L, 710L),
            tuple("orders-2", "b-2", List.of("b-3", "b-1", "b-2"), 7L, 700L));
  }

  @Test
  void aNameSelectsOnePartitionUnlessATopicHasIt() {
    log("b-1", 5, "orders-0", 1, "0 1 2");
    log("b-1", 5, "orders-1", 1, "0 1 2");
    log("b-1", 5, "orders-1-0", 1, "0 1 2");

    assertThat(topic("orders-0").name()).isEqualTo("orders");
    assertThat(topic("orders-0").partitionCount()).isEqualTo(1);
    assertThat(topic("orders-1").name()).isEqualTo("orders-1");
  }

  @Test
  void aDeposedLeaderThatKeepsReportingIsIgnored() {
    log("b-2", 10, "orders-0", 2, "1 2");
    log("b-1", 12, "orders-0", 1, "0 1 2");

    assertThat(partition().leader()).isEqualTo("b-2");
    assertThat(partition().state()).isEqualTo(State.UNDER_REPLICATED);
  }

  @Test
  void aPartitionWhoseLeaderStoppedReportingIsNotHealthy() {
    log("b-1", 0, "orders-0", 1, "0 1 2");
    log("b-1", 5, "orders-0", 1, "0 1 2");
    log("b-2", 30, "payments-0", 1, "0 1 2");

    assertThat(partition().state()).isEqualTo(State.SILENT);
    assertThat(topic("orders").recordsPerSecond()).isEmpty();
    assertThat(topic("orders").underReplicatedCount()).isEmpty();
  }

  @Test
  void partitionsStayListedWhileTheirLeaderIsSilentButNotOnceTheyAreDeleted() {
    log("b-1", 5, "orders-0", 1, "0 1 2");
    log("b-1", 5, "payments-0", 1, "0 1 2");
    log("b-2", 5, "deleted-0", 1, "0 1 2");
    log("b-2", 300, "orders-1", 1, "0 1 2");

    assertThat(TopicStates.matching(queries, RANGE, "").clusters().get(0).topics())
        .extracting(TopicState::name, TopicState::state, TopicState::partitionCount)
        .containsExactly(tuple("orders", State.SILENT, 2), tuple("payments", State.SILENT, 1));
    TimeRange afterwards = new TimeRange(START + 200 * SECOND, START + 400 * SECOND);
    assertThat(TopicStates.named(queries, afterwards, "orders").clusters().get(0).topics())
        .extracting(TopicState::name, TopicState::partitionCount)
        .containsExactly(tuple("orders", 2));
  }

  @Test
  void theReportOfAFencedLeaderIsNotCurrent() {
    add(
        "b-2",
        4,
        "replication.broker_change",
        Attribute.of("replication.broker.id", "b-1"),
        Attribute.of("replication.broker.state", "fenced"));
    status("b-2", 5);
    log("b-1", 5, "orders-0", 1, "0 1 2");

    assertThat(partition().state()).isEqualTo(State.SILENT);
  }

  @Test
  void anOfflinePartitionIsListedWithoutAnyReportOfItsLog() {
    log("b-2", 5, "payments-0", 1, "0 1 2");
    status(
        "b-2",
        5,
        Attribute.of("replication.partitions.offline", 20),
        list("replication.offline.names", "orders-0"));

    TopicStates.OfCluster cluster = TopicStates.matching(queries, RANGE, "").clusters().get(0);

    assertThat(cluster.offlineCount()).isEqualTo(20);
    assertThat(cluster.topics())
        .extracting(TopicState::name, TopicState::state)
        .containsExactly(tuple("orders", State.OFFLINE), tuple("payments", State.IN_SYNC));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0 3", "0 -1", "0,1", "0  1", "99999999999"})
  void anIsrThatIsMissingOrMalformedIsNotGuessed(String positions) {
    log("b-1", 5, "orders-0", 1, positions);

    assertThat(partition().inSync()).isEmpty();
    assertThat(partition().state()).isEqualTo(State.UNKNOWN);
    assertThat(topic("orders").underReplicatedCount()).isEmpty();
  }

  @Test
  void withoutAnIsrTheLeadersStatusStillShowsThatNothingIsUnderReplicated() {
    log("b-1", 5, "orders-0", 1, "");
    status("b-1", 5);

    assertThat(partition().inSync()).isEmpty();
    assertThat(partition().state()).isEqualTo(State.IN_SYNC);
  }

  @Test
  void aReadersLagCoversOnlyThisTopic() {
    for (int second = 0; second <= 60; second += 5) {
      log("b-1", second, "orders-0", 1, "0 1 2");
      log("b-1", second, "payments-0", 1, "0 1 2");
    }
    add(
        "b-1",
        60,
        "consumer_group.status",
        Attribute.of("messaging.consumer.group.name", "billing"),
        Attribute.of("consumer_group.state", "stable"),
        list("consumer_group.partitions", "orders-0", "orders-1", "payments-0"),
        list("consumer_group.offsets.committed", 690, 5, 200));

    assertThat(topic("orders").readers().orElseThrow())
        .extracting(TopicReader::name, TopicReader::lagRecords)
        .containsExactly(tuple("billing", 10L));
    assertThat(topic("orders").partitions().orElseThrow())
        .as("only the group knows of orders-1")
        .extracting(PartitionState::name, PartitionState::state)
        .containsExactly(tuple("orders-1", State.SILENT), tuple("orders-0", State.IN_SYNC));
    assertThat(TopicStates.matching(queries, RANGE, "PAY").clusters().get(0).topics())
        .extracting(each -> each.slowestReader().orElseThrow().lagRecords())
        .containsExactly(500L);
  }

  private TopicState topic(String name) {
    return TopicStates.named(queries, RANGE, name).clusters().get(0).topics().get(0);
  }

  private PartitionState partition() {
    return topic("orders").partitions().orElseThrow().get(0);
  }

  /** Ten records are written each second. */
  private void log(String leader, int second, String partition, int epoch, String inSync) {
    add(
        leader,
        second,
        "consumer_group.log_status",
        list("consumer_group.partitions", partition),
        list("consumer_group.offsets.start", 7),
        list("consumer_group.offsets.end", 100 + 10 * second),
        list("consumer_group.log.epochs", epoch),
        list("consumer_group.log.brokers", "b-1", "b-2", "b-3"),
        list("consumer_group.log.replicas", "0 1 2"),
        list("consumer_group.log.in_sync", inSync));
  }

  private void status(String broker, int second, Attribute... attributes) {
    add(broker, second, "replication.status", attributes);
  }

  private void add(String broker, int second, String name, Attribute... attributes) {
    spans++;
    store.append(
        List.of(
            Span.builder(new TraceId(1, spans), new SpanId(spans), name)
                .times(START + second * SECOND, START + second * SECOND)
                .resource(new Resource(List.of(Attribute.of("service.name", broker))))
                .attributes(List.of(attributes))
                .build()));
  }

  private static Attribute list(String key, Object... values) {
    return new Attribute(
        key,
        new AttributeValue.ArrayValue(
            Stream.of(values)
                .<AttributeValue>map(each -> new AttributeValue.StringValue(each.toString()))
                .toList()));
  }
}
