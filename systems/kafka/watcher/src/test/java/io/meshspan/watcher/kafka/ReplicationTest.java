package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** One partition on the brokers 1 to 3, which are written as digits. */
final class ReplicationTest {
  private final RecordedSpans spans = new RecordedSpans();
  private Replication replication = new Replication(topic -> 2, WatcherConfig.DEFAULT_RESTART_TIME);
  private int observers;
  private String replicas = "123";
  private int second;

  private void read(int times, String listed, String answering, String inSync) {
    Partition partition =
        new Partition(
                new TopicPartition("orders", 0),
                1,
                false,
                inSync.isEmpty() ? -1 : idsOf(inSync).get(0),
                idsOf(replicas),
                idsOf(inSync),
                List.of())
            .withObservers(observers);
    for (int i = 0; i < times; i++, second += 5) {
      replication.report(
          new ClusterMetadata(
              second * SECOND,
              idsOf(listed).stream().collect(Collectors.toMap(id -> id, id -> "host")),
              Set.copyOf(idsOf(answering)),
              Set.of("orders"),
              Map.of(partition.name(), partition)),
          spans.at(second));
    }
  }

  private static List<Integer> idsOf(String digits) {
    return digits.chars().mapToObj(each -> each - '0').toList();
  }

  private List<String> states() {
    return spans.of("replication.broker_change", "broker.id", "state");
  }

  private List<String> changes() {
    return spans.of("replication.in_sync_change", "follower.id", "change", "state");
  }

  @Test
  void aLeaderThatStopsAnsweringAndThenVanishesIsMissingAtOnce() {
    read(1, "123", "123", "123");
    read(1, "123", "23", "123");
    read(1, "23", "23", "23");

    assertThat(states()).containsExactly("kafka-1 missing");
    assertThat(changes()).containsExactly("kafka-1 removed missing");
    assertThat(spans.of("replication.leader_change", "leader.id", "previous_leader.id"))
        .containsExactly("kafka-2 kafka-1");
  }

  @Test
  void aRestartInOrderIsPlannedEvenIfItTakesMinutes() {
    read(1, "123", "123", "123");
    read(1, "123", "123", "12");
    read(4, "123", "12", "12");
    second += 5;
    read(40, "12", "12", "12");
    read(20, "123", "123", "12");
    read(1, "123", "123", "123");

    assertThat(states()).containsExactly("kafka-3 stopped", "kafka-3 active");
    assertThat(changes()).containsExactly("kafka-3 removed stopped", "kafka-3 added active");
  }

  @Test
  void aStoppedBrokerIsMissingAfterFiveMinutes() {
    read(1, "123", "123", "123");
    read(61, "12", "12", "12");

    assertThat(states()).containsExactly("kafka-3 stopped", "kafka-3 missing");
  }

  @Test
  void aBrokerThatWentUnseenIsMissingAfterHalfAMinute() {
    read(1, "123", "123", "123");
    second += 10;
    read(7, "12", "12", "12");

    assertThat(states()).containsExactly("kafka-3 stopped", "kafka-3 missing");
  }

  @Test
  void aBrokerThatOnlyTheWatcherCannotReachIsNotMissing() {
    read(1, "123", "123", "123");
    read(100, "123", "12", "123");

    assertThat(states()).isEmpty();
  }

  @Test
  void aBrokerWithoutReplicasMayGo() {
    read(1, "1234", "1234", "123");
    read(100, "123", "123", "123");

    assertThat(states()).containsExactly("kafka-4 unregistered");
  }

  @Test
  void theFirstReadingShowsWhatIsWrongAlready() {
    read(1, "1", "1", "1");

    assertThat(states()).containsExactly("kafka-2 missing", "kafka-3 missing");
    assertThat(spans.of("replication.status", "below_minimum", "out_of_sync.brokers"))
        .containsExactly("1 [kafka-2, kafka-3]");
  }

  @Test
  void aPartitionWithoutLeaderIsOffline() {
    replicas = "3";
    read(1, "13", "13", "3");
    read(1, "1", "1", "");

    assertThat(states()).containsExactly("kafka-3 missing");
    assertThat(spans.of("replication.status", "offline.names")).endsWith("[orders-0]");
  }

  @Test
  void aRunningFollowerThatStaysOutOfSyncIsRemovedOnce() {
    read(1, "123", "123", "123");
    read(10, "123", "123", "12");

    assertThat(changes()).containsExactly("kafka-3 removed active");
  }

  @Test
  void aNewReplicaWasNeverRemoved() {
    read(1, "1234", "1234", "123");
    replicas = "1234";
    read(10, "1234", "1234", "123");

    assertThat(changes()).isEmpty();
  }

  @Test
  void aLongerRestartTimeCoversMaintenanceButNotACrash() {
    replication = new Replication(topic -> 2, Duration.ofMinutes(20));
    read(1, "123", "123", "123");
    read(239, "12", "12", "12");
    assertThat(states()).containsExactly("kafka-3 stopped");
    read(1, "123", "123", "123");
    read(1, "123", "12", "123");
    read(1, "12", "12", "12");

    assertThat(states()).endsWith("kafka-3 missing");
  }

  @Test
  void anObserverIsNotOutOfSyncButAFollowerBesideItIs() {
    observers = 1;
    read(10, "123", "123", "12");
    assertThat(changes()).isEmpty();
    read(10, "123", "123", "13");

    assertThat(changes()).containsExactly("kafka-2 removed active");
  }

  @Test
  void aBrokerWithOnlyObserversCanBeMissing() {
    observers = 1;
    read(1, "12", "12", "12");

    assertThat(states()).containsExactly("kafka-3 missing");
  }
}
