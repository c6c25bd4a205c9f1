package io.meshspan.demo.launcher;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.cli.common.UserErrorException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The faults that can be injected into a demo. {@link KafkaFaults} has its own texts for brokers.
 */
public enum FaultKind {
  KILL(
      Target.NODE,
      Mechanism.SIGNAL,
      Parameter.NONE,
      "kills the node's process, and restarts it when the fault ends",
      "raft.leader_election if it led; anomalies peer_lost and link_down; then ledger.state_sync"),
  PAUSE(
      Target.NODE,
      Mechanism.SIGNAL,
      Parameter.NONE,
      "stops the node's process (SIGSTOP) until the fault ends",
      "a gap in its spans; anomalies peer_lost and link_loss; raft.leader_election if it led"),
  DELAY(
      Target.LINK,
      Mechanism.LINK,
      Parameter.DELAY,
      "delays all frames of a link, in both directions, by --by (200ms)",
      "the anomaly link_rtt; mesh.routing with another route"),
  DROP(
      Target.LINK,
      Mechanism.LINK,
      Parameter.SHARE,
      "drops frames of a link, in both directions, --share (0.5)",
      "the anomaly link_loss; messages on other routes"),
  CUT(
      Target.LINK,
      Mechanism.LINK,
      Parameter.NONE,
      "closes a link; Raft and gossip do not use it",
      "the anomaly link_down; routes around the link"),
  PARTITION(
      Target.GROUP,
      Mechanism.PEERS,
      Parameter.NONE,
      "separates nodes, such as node-1,node-2, from the others",
      "anomalies peer_lost and link_down; raft.leader_election if the leader lost its majority"),
  SLOW_FOLLOWER(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.DELAY,
      "delays the node's writes to the Raft log by --by (200ms)",
      "slow raft.log_replicate on that node"),
  SPLIT_VOTE(
      Target.MESH,
      Mechanism.COMMAND,
      Parameter.NONE,
      "prevents a majority in leader elections",
      "repeated raft.leader_election with outcome timed_out or lost; the anomaly leader_lost"),
  ROUTING_LOOP(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node return messages to the neighbor they came from",
      "mesh.message_forward that fails"),
  SVID_EXPIRY(
      Target.NODE,
      Mechanism.IDENTITY,
      Parameter.NONE,
      "issues expired certificates to the node",
      "spiffe.mtls_handshake with outcome expired; the anomaly svid_expiring"),
  REVOKED_PEER(
      Target.NODE,
      Mechanism.PEERS,
      Parameter.NONE,
      "makes the other nodes reject its identity",
      "spiffe.mtls_handshake with outcome unauthorized"),
  UNTRUSTED_PEER(
      Target.NODE,
      Mechanism.IDENTITY,
      Parameter.NONE,
      "issues certificates of an unknown authority to the node",
      "spiffe.mtls_handshake with outcome untrusted"),
  CLOCK_SKEW(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.DELAY,
      "sets the node's clock back by --by (200ms)",
      "spans that start before their parents"),
  REVERT(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the contract reject the node's transactions",
      "contract.call with outcome reverted; the anomaly call_reverted; the action hold_call"),
  OUT_OF_GAS(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "sets a gas limit that is too low for the node's calls",
      "contract.call with outcome out_of_gas; the action raise_gas"),
  MISSED_QUORUM(
      Target.MESH,
      Mechanism.COMMAND,
      Parameter.NONE,
      "lets too few nodes vote on a proposal",
      "dao.quorum_check with dao.quorum.reached false, about ten blocks later"),
  STRAGGLER(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "delays the node's training by 6 s; rounds wait for 4 s",
      "fl.aggregation with fl.clients.failed 1; a rejected fl.model_upload"),
  LOCK_CONTENTION(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node's training wait 2 s for a lock",
      "slow fl.local_training, with an event runtime.activity that names the lock's owner"),
  POISON(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "corrupts the node's model updates",
      "fl.aggregation with an event fl.outlier that names the node"),
  STALL(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node's MAPE-K loop hang",
      "mape_k.monitor that times out after 5 s; mape_k.cycle with outcome failed"),
  FULL_BUFFER(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "overflows the node's eBPF ring buffer; needs eBPF in the kernel",
      "ebpf.buffer_read with ebpf.events.lost above 0"),
  SKIPPED_WRITE(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node's state machine skip the writes of one setting",
      "raft.commit whose raft.state.hash differs from its peers' at the same index"),
  STALE_READ(
      Target.NODE,
      Mechanism.PEERS,
      Parameter.NONE,
      "isolates the node, such as the leader, and makes it answer reads from its own state",
      "history.operation that reads a lower history.version than an earlier write returned"),
  FORGED_PROOF(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node answer with wrong Merkle proofs",
      "ledger.merkle_proof with ledger.merkle.valid false, about every ten seconds"),
  STALE_MODEL(
      Target.NODE,
      Mechanism.COMMAND,
      Parameter.NONE,
      "makes the node train on an old global model",
      "fl.local_training whose fl.global_model.hash differs from the other clients'"),
  STUCK_PARTITION(
      Target.CONSUMER_GROUP,
      Mechanism.CLIENT,
      Parameter.NONE,
      "makes the group fail on one record, and retry it; other partitions move",
      "an offset that does not advance in consumer_group.status; for billing, process spans that fail"),
  SLOW_GROUP(
      Target.CONSUMER_GROUP,
      Mechanism.CLIENT,
      Parameter.NONE,
      "makes the group process only 30 % of the records that arrive",
      "offsets that fall behind in consumer_group.status; for billing, slow process spans"),
  EMPTY_GROUP(
      Target.CONSUMER_GROUP,
      Mechanism.CLIENT,
      Parameter.NONE,
      "makes all members leave the group",
      "consumer_group.member_change; consumer_group.status without members"),
  REBALANCE_STORM(
      Target.CONSUMER_GROUP,
      Mechanism.CLIENT,
      Parameter.NONE,
      "makes one member exceed max.poll.interval.ms again and again",
      "repeated consumer_group.member_change of that member"),
  OPEN_TRANSACTION(
      Target.TOPIC,
      Mechanism.CLIENT,
      Parameter.NONE,
      "leaves a transaction open, which blocks billing; Kafka aborts it after 15 minutes",
      "consumer_group.open_transaction, after 30 s"),
  LOCKED_DIRECTORY(
      Target.NODE,
      Mechanism.SIGNAL,
      Parameter.NONE,
      "stops the broker and locks its data directory, so that its restarts fail",
      "runtime.exit with the last error of each start");

  static final List<FaultKind> ALL = List.of(values());

  /** The kinds of the reference mesh. */
  static final List<FaultKind> OF_MESH =
      ALL.stream().filter(kind -> !kind.isOfClients() && kind != LOCKED_DIRECTORY).toList();

  private final Target target;
  private final Mechanism mechanism;
  private final Parameter parameter;
  private final String description;
  private final String symptoms;

  enum Target {
    NODE,
    LINK,
    GROUP,
    MESH,
    CONSUMER_GROUP,
    TOPIC
  }

  /** How a fault is injected. */
  enum Mechanism {
    /** A signal to the node's process. */
    SIGNAL,
    /** The state of a link, sent to both ends. */
    LINK,
    /** The state of all peers, sent to each node. */
    PEERS,
    /** A command to the identity service, and to the node. */
    IDENTITY,
    /** A command to the node, or to all nodes. */
    COMMAND,
    /** A command to the process of Kafka's clients. */
    CLIENT
  }

  /** The parameter of a fault, besides its duration. */
  enum Parameter {
    NONE,
    DELAY,
    SHARE
  }

  FaultKind(
      Target target,
      Mechanism mechanism,
      Parameter parameter,
      String description,
      String symptoms) {
    this.target = target;
    this.mechanism = mechanism;
    this.parameter = parameter;
    this.description = description;
    this.symptoms = symptoms;
  }

  Target target() {
    return target;
  }

  Mechanism mechanism() {
    return mechanism;
  }

  /** Faults of clients are reported after minutes, and the others after seconds. */
  boolean isOfClients() {
    return mechanism == Mechanism.CLIENT;
  }

  Duration defaultTime() {
    if (this == LOCKED_DIRECTORY) {
      return Duration.ofMinutes(1);
    }
    return isOfClients() ? Duration.ofMinutes(5) : Duration.ofSeconds(20);
  }

  Parameter parameter() {
    return parameter;
  }

  String description() {
    return description;
  }

  /** What the traces show while the fault is active. */
  String symptoms() {
    return symptoms;
  }

  /** The name on the command line, such as {@code out-of-gas}. */
  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Parses a name; throws {@link UserErrorException} if it is unknown. */
  public static FaultKind of(String text) {
    return of(text, ALL);
  }

  /** Parses a name; throws {@link UserErrorException} unless the demo supports that kind. */
  static FaultKind of(String text, List<FaultKind> supported) {
    FaultKind found =
        ALL.stream()
            .filter(kind -> kind.text().equals(text))
            .findFirst()
            .orElseThrow(() -> unknown(text, supported));
    found.checkAmong(supported);
    return found;
  }

  void checkAmong(List<FaultKind> supported) {
    if (!supported.contains(this)) {
      throw new UserErrorException(
          "This demo has no fault \"" + text() + "\"; there are " + names(supported) + ".");
    }
  }

  static String names(List<FaultKind> kinds) {
    return String.join(", ", kinds.stream().map(FaultKind::text).toList());
  }

  /** The lines for {@code fault list}. */
  static List<String> listing(List<FaultKind> kinds, Function<FaultKind, String> description) {
    int nameWidth = kinds.stream().mapToInt(kind -> kind.text().length()).max().orElseThrow();
    int targetWidth =
        kinds.stream().mapToInt(kind -> kind.target.name().length()).max().orElseThrow();
    String format = "  %-" + nameWidth + "s %-" + targetWidth + "s  %s";
    return kinds.stream()
        .map(kind -> format.formatted(kind.text(), kind.target, description.apply(kind)))
        .toList();
  }

  private static UserErrorException unknown(String text, List<FaultKind> supported) {
    String hint =
        NearestName.to(text, supported.stream().map(FaultKind::text).toList())
            .map(name -> "did you mean " + name + "?")
            .orElse("there are " + names(supported) + ".");
    return new UserErrorException("Unknown fault \"" + text + "\"; " + hint);
  }
}
