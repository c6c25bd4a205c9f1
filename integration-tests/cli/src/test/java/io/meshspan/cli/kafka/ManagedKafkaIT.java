package io.meshspan.cli.kafka;

import static io.meshspan.cli.kafka.KafkaProxy.all;
import static io.meshspan.cli.kafka.KafkaProxy.changing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.TestBed;
import io.meshspan.cli.MeshspanProcess;
import io.meshspan.cli.kafka.KafkaProxy.Behavior;
import io.meshspan.cli.kafka.KafkaProxy.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code meshspan watch kafka} on a real broker, behind a proxy that answers as other servers do.
 */
@Tag("cluster")
final class ManagedKafkaIT {
  private static final String BILLING = "billing empty 60";
  private static final String SHIPPING = "shipping stable 0";

  private static OneBroker broker;
  private static KafkaConsumer<String, String> shipping;
  private KafkaProxy proxy;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    broker = new OneBroker(folder);
    broker.fill("orders");
    broker.fill("secrets");
    broker.commit("billing", "orders", 40);
    broker.commit("shipping", "orders", OneBroker.RECORDS);
    shipping = broker.join("shipping", "orders", "classic");
  }

  @AfterAll
  static void stop() {
    shipping.close();
    broker.close();
  }

  @AfterEach
  void closeProxy() throws IOException {
    proxy.close();
  }

  private WatchResult watch(Behavior behavior, String options) throws Exception {
    proxy = broker.behind(behavior);
    return WatchResult.of(proxy.address(), options);
  }

  @Test
  void readsTheLagOnMskServerless() throws Exception {
    WatchResult result = watch(Imitations.mskServerless(), "");

    assertThat(result.groups()).contains(BILLING, SHIPPING);
    assertThat(result.gaps())
        .containsExactly("Disks are not watched: the cluster does not support the request.");
    assertThat(result.exitCode()).isEqualTo(5);
  }

  @Test
  void asksOnlyForWhatIsIncludedAndThenEndsWithZero() throws Exception {
    WatchResult result =
        watch(
            Imitations.confluentCloud(),
            "--skip disks --include-groups *ing --exclude-groups bill* --include-topics ord*");

    assertThat(result.groups()).containsExactly(SHIPPING);
    assertThat(proxy.requests.toString())
        .contains("shipping", "orders")
        .doesNotContain("billing", "secrets", "LogDirs");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void namesRefusedDisksAndPatternsThatMatchNothing() throws Exception {
    WatchResult result =
        watch(
            Imitations.confluentCloud(),
            "--include-groups shipping,biling --include-topics orders,odd*");

    assertThat(result.groups()).containsExactly(SHIPPING);
    assertThat(result.gaps())
        .map(each -> each.split("[;:]", -1)[0])
        .containsExactly(
            "No visible topic matches \"odd*\"",
            "No visible consumer group matches \"biling\"",
            "Disks are not watched");
    assertThat(result.exitCode()).isEqualTo(5);
  }

  @Test
  void doesNotRepeatRequestsForStorageThatTimeOut() throws Exception {
    WatchResult result =
        watch(
            all(
                Imitations.confluentCloudDedicated(),
                (header, request, answer) -> isSearch(request) ? Outcome.STALL : Outcome.ANSWER),
            "--include-topics orders");

    assertThat(result.groups()).contains(BILLING);
    assertThat(result.gaps())
        .containsExactly(
            "Ages of old records are not watched: the request times out.",
            "Disks are not watched: the request times out.");
    assertThat(proxy.requests)
        .filteredOn(each -> isSearch(each) || each instanceof DescribeLogDirsRequestData)
        .hasSize(2);
  }

  @Test
  void neverSearchesATieredTopic() throws Exception {
    WatchResult result = watch(Imitations.setting("remote.storage.enable", "true"), "");

    assertThat(proxy.requests).noneMatch(ManagedKafkaIT::isSearch);
    assertThat(result.groups()).contains(BILLING);
    assertThat(result.group("billing").path("lagLowerBound").asBoolean()).isTrue();
  }

  private static boolean isSearch(ApiMessage request) {
    return request instanceof ListOffsetsRequestData offsets
        && offsets.topics().get(0).partitions().get(0).timestamp() >= 0;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReplicaOutsideTheIsrIsAFaultUnlessItIsAnObserver(boolean isObserver) throws Exception {
    WatchResult result =
        watch(
            isObserver ? Imitations.confluentObservers() : Imitations.replicaOutsideIsr(),
            "--skip groups,broker-settings");

    assertThat(result.kinds()).isEqualTo(isObserver ? List.of() : List.of("out-of-sync"));
    assertThat(result.exitCode()).isEqualTo(isObserver ? 0 : 3);
  }

  @Test
  void aMalformedAssignmentLosesOnlyTheMembersOfItsGroup() throws Exception {
    WatchResult result =
        watch(
            changing(
                DescribeGroupsResponseData.class,
                answer ->
                    answer
                        .groups()
                        .forEach(
                            group ->
                                group
                                    .members()
                                    .forEach(
                                        each ->
                                            each.setMemberAssignment(
                                                Arrays.copyOf(each.memberAssignment(), 9))))),
            "");

    assertThat(result.groups()).contains(BILLING, SHIPPING);
    assertThat(result.group("shipping").has("memberCount")).isFalse();
    assertThat(result.kinds()).contains("empty-group");
    assertThat(result.gaps())
        .singleElement()
        .asString()
        .startsWith(
            "Members of groups are not watched for shipping: the answer has malformed data");
    assertThat(result.exitCode()).isEqualTo(5);
  }

  @Test
  void keepsTheGroupsOfALoadingCoordinatorAndNamesIt() throws Exception {
    AtomicInteger lists = new AtomicInteger();
    proxy =
        broker.behind(
            changing(
                ListGroupsResponseData.class,
                answer -> {
                  if (lists.incrementAndGet() > 1) {
                    answer
                        .setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code())
                        .groups()
                        .clear();
                  }
                }));
    try (MeshspanProcess watch = WatchResult.start(proxy.address(), "--once")) {
      assertThat(watch.awaitEnd()).isEqualTo(5);
      assertThat(watch.out())
          .contains(
              "INCOMPLETE",
              "empty-group",
              "Consumer groups are not watched on kafka-1: the coordinator is loading")
          .doesNotContain("the right");
    }
  }

  @Test
  void followsAGroupThatEventHubsNoLongerListsUntilItIsDeleted() throws Exception {
    broker.commit("audit", "orders", 90);
    proxy = broker.behind(Imitations.eventHubs());
    try (TestBed backend = TestBed.start();
        MeshspanProcess watch =
            WatchResult.start(
                proxy.address(),
                "--include-groups aud*,billing --endpoint " + backend.endpoint())) {
      var member = broker.join("audit", "orders", "classic");
      try (member) {
        awaitGroups(backend, "audit stable 10", BILLING);
      }
      awaitGroups(backend, "audit empty 10", BILLING);
      broker.admin.deleteConsumerGroups(List.of("audit")).all().get();

      await()
          .atMost(MeshspanProcess.PATIENCE)
          .until(() -> watch.err().contains("No visible consumer group matches \"aud*\""));
      assertThat(watch.err().lines())
          .allMatch(line -> line.contains("watched") || line.contains("No visible"));
    }
  }

  private static void awaitGroups(TestBed backend, String... groups) {
    await()
        .atMost(MeshspanProcess.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(
                        WatchResult.groupsOf(
                            backend.query("/api/meshspan/consumers").at("/clusters/0")))
                    .containsExactlyInAnyOrder(groups));
  }

  @Test
  void seesAbortedAndOpenTransactionsOnRedpanda() throws Exception {
    broker.fill("payments");
    proxy = broker.behind(Imitations.redpanda());
    try (var producer =
            broker.producer(
                Map.of("transactional.id", "checkout", "transaction.timeout.ms", 600_000));
        TestBed backend = TestBed.start()) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("payments", "aborted")).get();
      producer.abortTransaction();
      broker.commit("ledger", "payments", OneBroker.RECORDS);
      try (MeshspanProcess watch =
          WatchResult.start(
              proxy.address(), "--include-groups ledger --endpoint " + backend.endpoint())) {
        backend.awaitSpan(
            "consumer_group.status",
            span -> List.of(0L).equals(span.attributes().get("consumer_group.offsets.min_ages")));
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", "open")).get();

        await()
            .atMost(MeshspanProcess.PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(backend.spans("consumer_group.open_transaction").toString())
                        .as(watch.err())
                        .contains("checkout"));
        producer.abortTransaction();
      }
    }
  }
}
