package io.meshspan.bench.kafkaclients;

import static io.meshspan.bench.faults.FaultBench.shuffled;

import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.fixture.kafka.client.ConsumerApplication.CommitStyle;
import io.meshspan.fixture.kafka.client.ConsumerApplication.GroupSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;

/**
 * The names and sizes of one case.
 *
 * @param group also describes the topic, and is not started if the case has no group
 * @param delay how long the clients are healthy before the case begins
 */
public record CasePlan(ClientCase type, GroupSpec group, Duration delay) {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(75);
  private static final Duration STAGGER = Duration.ofSeconds(3);

  private static final List<String> TOPICS =
      List.of(
          "bids",
          "tickets.v2",
          "gps_fixes",
          "stock-levels",
          "claims-7",
          "Quotes",
          "eu.parcels",
          "ratings",
          "meter-values",
          "signups",
          "fares",
          "alarms-0",
          "trades");
  private static final List<String> GROUPS =
      List.of(
          "pricing",
          "fraud-check",
          "crm.sync",
          "audit_trail",
          "Dispatch",
          "etl-2",
          "notifier",
          "forecast",
          "connect-lake",
          "loyalty",
          "tax",
          "router",
          "scoring");

  /** Returns the cases in the order in which they begin. Equal arguments give equal plans. */
  static List<CasePlan> draw(List<ClientCase> cases, List<GroupProtocol> protocols, long seed) {
    Random random = new Random(seed);
    List<String> topics = shuffled(TOPICS, random);
    List<String> groups = shuffled(GROUPS, random);
    List<CasePlan> plans = new ArrayList<>();
    for (ClientCase type : shuffled(cases, random)) {
      String topic = topics.get(plans.size());
      int minMembers =
          type == ClientCase.REBALANCE_STORM || type == ClientCase.CONSUMER_RESTART ? 2 : 1;
      GroupSpec group =
          new GroupSpec(
              groups.get(plans.size()),
              IntStream.range(0, random.nextInt(3, 9))
                  .mapToObj(i -> new TopicPartition(topic, i))
                  .toList(),
              random.nextInt(4, 13),
              random.nextInt(minMembers, 4),
              shuffled(protocols, random).get(0),
              shuffled(List.of(CommitStyle.values()), random).get(0));
      plans.add(new CasePlan(type, group, FIRST_DELAY.plus(STAGGER.multipliedBy(plans.size()))));
    }
    return plans;
  }

  public String topic() {
    return group.partitions().get(0).topic();
  }

  /** The producer's client id. */
  String client() {
    return group.name() + "-feed";
  }

  String user() {
    return group.name() + "-account";
  }

  String transactionalId() {
    return group.name() + "-import";
  }

  ExpectedFinding expected() {
    return ExpectedFinding.cause(
        type.kind + " " + subject(),
        each ->
            each.kind().equals(type.kind)
                && each.isAbout(subject())
                && each.text().contains(detail()));
  }

  /** The subject that the finding must have. */
  String subject() {
    return switch (type) {
      case OPEN_TRANSACTION -> transactionalId();
      case WRONG_PASSWORD -> user();
      case TOO_LARGE, QUOTA -> client();
      default -> group.name();
    };
  }

  /** What the finding's text must also name; may be empty. */
  String detail() {
    return switch (type) {
      case STUCK_PARTITION -> group.stuckPartition().toString();
      case REBALANCE_STORM -> group.clientId(1);
      case EMPTY_GROUP, RETENTION_LOSS, OPEN_TRANSACTION, TOO_LARGE -> topic();
      default -> "";
    };
  }

  String text() {
    String style =
        (group.protocol() + " protocol, " + group.commits() + " commits").toLowerCase(Locale.ROOT);
    return "%s after %d s: topic %s, %d partitions, %d records/s; %s"
        .formatted(
            type,
            delay.toSeconds(),
            topic(),
            group.partitions().size(),
            group.rate(),
            type.hasGroup()
                ? "group %s of %d, %s".formatted(group.name(), group.members(), style)
                : "client " + client());
  }
}
