package io.meshspan.examples;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.examples.AsyncRaftNode.Disk;
import io.meshspan.examples.AsyncRaftNode.Message;
import io.meshspan.testing.MeshspanExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node of docs/applications/guide/raft.md. */
final class AsyncRaftNodeTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private final Map<String, AsyncRaftNode> nodes = new TreeMap<>();
  private final Map<String, Disk> disks = new HashMap<>();
  private final List<Message> inFlight = new ArrayList<>();
  private long millis;

  private void start(String id) {
    Disk disk = disks.computeIfAbsent(id, any -> new Disk());
    nodes.put(id, new AsyncRaftNode(spans.node(id).start(), id, IDS, disk, inFlight::add));
  }

  private void deliver(int index) {
    Message message = inFlight.remove(index);
    nodes.get(message.to()).receive(message);
  }

  private void deliverAll() {
    while (!inFlight.isEmpty()) {
      deliver(0);
    }
  }

  /** Reorders and drops messages, and crashes nodes. Then the network heals. */
  private void simulate(long seed, Consumer<Disk> onCrash) {
    Random random = new Random(seed);
    millis = 0;
    spans.useClock(() -> millis, MILLISECONDS);
    disks.clear();
    IDS.forEach(this::start);
    for (; millis < 1_000; millis += 10) {
      String id = IDS.get(random.nextInt(IDS.size()));
      int choice = random.nextInt(10);
      if (choice == 0) {
        onCrash.accept(disks.get(id));
        start(id);
      } else if (choice <= 2 || inFlight.isEmpty()) {
        nodes.get(id).onElectionTimeout();
      } else if (choice == 3) {
        inFlight.remove(random.nextInt(inFlight.size()));
      } else {
        deliver(random.nextInt(inFlight.size()));
      }
    }
    deliverAll();
    nodes.values().forEach(AsyncRaftNode::onHeartbeatTimeout);
    deliverAll();
    assertThat(spans).raft().satisfiesInvariants();
  }

  @Test
  void anElectionIsOneTraceWithItsRequestsVotesAndReplies() {
    IDS.forEach(this::start);

    nodes.get("n1").onElectionTimeout();
    deliverAll();

    SpanData election =
        assertThat(spans).raft().leaderElection().hasOutcome(ElectionOutcome.WON).span();
    assertThat(spans.spans())
        .filteredOn(each -> each.getTraceId().equals(election.getTraceId()))
        .extracting(SpanData::getName)
        .filteredOn(name -> !name.equals("raft.status"))
        .satisfies(
            names -> {
              assertThat(names).filteredOn("mesh.message_forward"::equals).hasSize(8);
              assertThat(names).filteredOn("raft.vote_decision"::equals).hasSize(2);
            });
  }

  @Test
  void storedVotesSatisfyTheInvariants() {
    spans.forEachSeed(
        1,
        20,
        seed -> {
          simulate(seed, disk -> {});
          spans.sometimes("a refusal", it -> it.raft().voteDecision().hasVoteGranted(false));
          spans.sometimes(
              "a leader", it -> it.raft().leaderElection().hasOutcome(ElectionOutcome.WON));
        });
  }

  @Test
  void aVoteThatACrashLosesIsFound() {
    assertThatThrownBy(
            () -> spans.forEachSeed(1, 20, seed -> simulate(seed, disk -> disk.votedFor = "")))
        .hasMessageContaining("The invariant double-vote is violated");
  }
}
