package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.SpanKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An example that is copied from docs/reference neither causes a finding nor prevents one. */
final class ReferenceExamplesTest {
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

  /** These spans are recorded only for a fault, whatever their attributes are. */
  private static final Set<String> FAULTS =
      Set.of(
          "mesh.node_pause",
          "mesh.handshake_failure",
          "raft.session_expiry",
          "mesh.login_failure",
          "replication.oversized_batch");

  /** Attributes that rules read as names or measurements. */
  private static final Set<String> HARMLESS =
      Set.of(
"""
contract.address contract.function contract.gas.used contract.gas.limit contract.call.outcome
dao.proposal.change dao.proposal.outcome ledger.transaction.id
          contract.error ledger.chain.id ledger.market.fee ledger.transaction.fee
          ledger.transaction.nonce ledger.transaction.age ledger.transaction.outcome
ledger.transaction.sender mesh.peer.id mesh.link.state mesh.link.round_trip_time
mesh.link.loss messaging.message.id mesh.next_hop.id mesh.previous_hop.id
mesh.client.id mesh.client.user mesh.client.address mesh.login.listener mesh.login.mechanism
mesh.throttle.quota mesh.throttle.time mesh.throttle.delay mesh.backlog.requests mesh.backlog.wait
replication.batch.size replication.batch.limit replication.cleaner.dead_threads
replication.partitions.uncleanable messaging.destination.name
messaging.consumer.group.name messaging.destination.partition.id consumer_group.member.change
runtime.tcp.address runtime.tcp.sign runtime.tcp.age runtime.tcp.connections runtime.settings.scope
mesh.pause.time mesh.pause.gc_time mesh.pause.throttled_time jvm.gc.name jvm.gc.cause
mesh.pause.cpu_wait_time thread.name runtime.shortage.sign
ml.model.name ml.input.size ml.input.shape ml.batch.size ml.inference.concurrency
mape_k.controller mape_k.resource.name mape_k.reconcile.attempt mape_k.reconcile.outcome
mape_k.backlog.state mape_k.backlog.age mape_k.backlog.size mape_k.backlog.starved
mape_k.backlog.longest_time
raft.follower.id raft.leader.id raft.term raft.group.id raft.role raft.votes.received
raft.election.outcome raft.replication.outcome raft.pre_vote.outcome
raft.sessions.count raft.voters replication.broker.id replication.broker.state
replication.outcome replication.follower.id replication.in_sync.change
replication.disk.operation replication.partitions.under_replicated
replication.partitions.below_minimum replication.partitions.stalled
replication.partitions.offline spiffe.id mesh.certificate.remaining
mesh.certificate.lifetime mesh.certificate.subject mesh.disk.directory mesh.disk.size
mesh.disk.free mesh.handshake.rejected.id mesh.handshake.problem
consumer_group.offsets.end raft.commit.index
consumer_group.partitions replication.node.address runtime.uptime
runtime.message.level runtime.stall.activity runtime.span.name code.function.name
mesh.watcher.state mesh.watcher.period process.pid mesh.members mesh.coordinator.id mesh.group.id
mesh.node.id
"""
              .split("\\s+"));

  private static final Pattern SPAN = Pattern.compile("(?ms)^## `(\\S+)`$(.*?)^```java$(.*?)^```$");

  /** The key, the setter, the type, whether it is required, and the first example. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(\\S+)` \\| `(\\w+)` \\| (.*?) \\|.*?\\| (yes)? \\| `(.*?)`");

  /** The attributes that each span's example sets. */
  private static final Map<String, Map<String, Object>> examples = new TreeMap<>();

  @BeforeAll
  static void readTheReference() throws IOException {
    for (MatchResult span :
        SPAN.matcher(textOf(Path.of("..", "..", "docs", "reference"))).results().toList()) {
      Map<String, Object> set = new LinkedHashMap<>();
      ROW.matcher(span.group(2))
          .results()
          .filter(row -> row.group(4) != null || span.group(3).contains("." + row.group(2) + "("))
          .forEach(row -> set.put(row.group(1), value(row.group(3), row.group(5))));
      examples.put(span.group(1), set);
    }
    assertThat(examples).hasSizeGreaterThan(50);
    assertThat(examples.get("raft.commit")).containsKeys("raft.entries.count", "raft.term");
  }

  @Test
  void nodesThatRecordAnExampleAreHealthy() {
    Map<String, List<String>> found = new TreeMap<>();
    for (String name : examples.keySet()) {
      Scene scene = new Scene();
      for (int second = 0; second < 45; second++) {
        for (String node : NODES) {
          copy(scene, node, name, second).add();
        }
      }
      found.put(name, Scene.names(scene.findings()));
    }
    found.keySet().removeAll(FAULTS);
    found.values().removeIf(List::isEmpty);

    assertThat(found).as("findings by example: list a healthy value first in the YAML").isEmpty();
  }

  @Test
  void aSlowFollowerIsFoundWithTheExampleOfAReplication() {
    Scene scene = new Scene();
    for (int second = 0; second < 45; second++) {
      for (String node : NODES) {
        copy(scene, node, "raft.log_replicate", second)
            .as(SpanKind.SERVER)
            .lasting(second > 30 && node.equals("node-3") ? 0.3 : 0.002)
            .add();
      }
    }

    assertThat(Scene.names(scene.findings())).containsExactly("slow-follower node-3");
  }

  /** A rule may skip spans that have an attribute. Such an attribute must be in no example. */
  @Test
  void examplesSetOnlyAttributesThatTurnNoRuleOff() throws IOException {
    String rules = textOf(Path.of("src", "main", "java"));
    Stream<String> read =
        examples.values().stream()
            .flatMap(set -> set.keySet().stream())
            .distinct()
            .filter(key -> rules.contains(key.replace('.', '_').toUpperCase(Locale.ROOT)));

    assertThat(read.filter(key -> !HARMLESS.contains(key)))
        .as("make them opt_in in the YAML, or add them to HARMLESS if they turn no rule off")
        .isEmpty();
  }

  private static Scene.Draft copy(Scene scene, String node, String name, int second) {
    Scene.Draft span = scene.span(node, name, second);
    examples.get(name).forEach(span::with);
    return span;
  }

  private static Object value(String type, String text) {
    if (type.equals("int")) {
      return (int) Long.parseLong(text);
    }
    return text.startsWith("[") ? List.of(text.replaceAll("[\\[\\]\"]", "").split(", ")) : text;
  }

  private static String textOf(Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }
}
