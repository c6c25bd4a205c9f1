package io.meshspan.cli.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.testing.SpansAssert;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The backend and {@code meshspan-testing} check the same seeded histories. Each history knows the
 * invariants that it violates. {@code -Dhistories=N} runs more of them.
 */
@Tag("slow")
final class InvariantCheckersTest {
  private static final int HISTORIES = Integer.getInteger("histories", 25);
  private static final long SECOND = 1_000_000_000;
  private static final long START = 1_790_000_000 * SECOND;

  /** One history, in the form of each checker. */
  private static final class Run {
    final Random random;
    final List<Span> stored = new ArrayList<>();
    final List<SpanData> recorded = new ArrayList<>();
    final Set<String> violated = new TreeSet<>();
    final Map<String, Integer> restarts = new HashMap<>();
    int second;

    Run(long seed) {
      random = new Random(seed * 7_919 + Long.getLong("test.seed", 0));
    }

    void restart(String node) {
      restarts.merge(node, 1, Integer::sum);
    }

    /** Says by chance whether an episode violates an invariant. */
    boolean violates(String kind) {
      boolean isViolated = random.nextInt(3) == 0;
      if (isViolated) {
        violated.add(kind);
      }
      return isViolated;
    }

    /** A length that is clearly above or below the rule's {@code for}. */
    int lengthOf(String kind, int limit) {
      return violates(kind) ? limit + 5 + random.nextInt(40) : 1 + random.nextInt(limit - 3);
    }

    void repeat(int seconds, Runnable step) {
      for (int end = second + seconds; second < end; second++) {
        step.run();
      }
    }

    void span(String node, String name, Map<String, Object> values) {
      List<Attribute> attributes = new ArrayList<>();
      AttributesBuilder builder = Attributes.builder();
      values.forEach(
          (key, value) -> {
            if (value instanceof Integer number) {
              attributes.add(Attribute.of(key, number));
              builder.put(key, number);
            } else if (value instanceof String[] texts) {
              List<AttributeValue> list =
                  List.of(texts).stream()
                      .<AttributeValue>map(AttributeValue.StringValue::new)
                      .toList();
              attributes.add(new Attribute(key, new AttributeValue.ArrayValue(list)));
              builder.put(key, texts);
            } else {
              attributes.add(Attribute.of(key, value.toString()));
              builder.put(key, value.toString());
            }
          });
      String pid = "" + (1 + restarts.getOrDefault(node, 0));
      long start = START + second * SECOND;
      stored.add(
          Span.builder(new TraceId(1, stored.size() + 1L), new SpanId(stored.size() + 1L), name)
              .times(start, start + 1_000)
              .attributes(attributes)
              .resource(
                  new Resource(
                      List.of(
                          Attribute.of("service.name", "kv"),
                          Attribute.of("mesh.node.id", node),
                          Attribute.of("process.pid", pid))))
              .build());
      recorded.add(
          TestSpanData.builder()
              .setName(name)
              .setKind(SpanKind.INTERNAL)
              .setStartEpochNanos(start)
              .setEndEpochNanos(start + 1_000)
              .setStatus(StatusData.unset())
              .setHasEnded(true)
              .setAttributes(builder.put("mesh.node.id", node).put("process.pid", pid).build())
              .build());
    }
  }

  private static void assertBothAreRight(
      Consumer<Run> script, Consumer<SpansAssert> assertion, String... kinds) {
    Set<String> seen = new HashSet<>();
    int legal = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      Run run = new Run(seed);
      script.accept(run);
      Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
      run.stored.forEach(replay::add);
      Throwable failure =
          catchThrowable(() -> assertion.accept(SpansAssert.of(() -> run.recorded)));

      assertThat(
              replay.run().stream()
                  .map(each -> each.report().kind())
                  .filter(kind -> !FindingKinds.ofBuild().get(kind).invariants().isEmpty()))
          .as("the backend, seed %d", seed)
          .hasSameElementsAs(run.violated);
      if (run.violated.isEmpty()) {
        assertThat(failure).as("the assertion, seed %d", seed).isNull();
        legal++;
      } else {
        assertThat(failure)
            .as("the assertion, seed %d", seed)
            .hasMessageFindingMatch("(" + String.join("|", run.violated) + ") is violated");
      }
      seen.addAll(run.violated);
    }
    assertThat(seen).contains(kinds);
    assertThat(legal).isPositive();
  }

  /** A Raft group in which n1 or n2 leads, and faults hit n3 and n4. */
  private static final class Group {
    final Run run;
    final Map<String, Integer> terms = new HashMap<>();
    final Map<String, String> leaders = new HashMap<>();
    String[] voters = {"n1", "n2", "n3", "n4"};
    int term = 1;

    Group(Run run) {
      this.run = run;
      elect(voters);
    }

    void elect(String... reached) {
      term++;
      follow(reached);
    }

    void follow(String... reached) {
      for (String node : reached) {
        terms.put(node, term);
        leaders.put(node, "n" + (1 + term % 2));
      }
    }

    void report(int seconds, String... nodes) {
      run.repeat(seconds, () -> List.of(nodes).forEach(this::status));
    }

    void reportAll(int seconds) {
      report(seconds, "n1", "n2", "n3", "n4");
    }

    void status(String node) {
      String role = node.equals(leaders.get(node)) ? "leader" : "follower";
      run.span(
          node,
          "raft.status",
          Map.of(
              "raft.term",
              terms.get(node),
              "raft.role",
              role,
              "raft.leader.id",
              leaders.get(node),
              "raft.voters",
              voters));
    }

    void vote(String node, String candidate, boolean isGranted) {
      run.span(
          node,
          "raft.vote_decision",
          Map.of(
              "raft.term", term, "raft.candidate.id", candidate, "raft.vote.granted", isGranted));
    }

    void episode() {
      switch (run.random.nextInt(5)) {
        case 0 -> { // n3 misses an election
          elect("n1", "n2", "n4");
          reportAll(run.lengthOf("stale-leader", 10));
        }
        case 1 -> { // n3 wakes from a pause with its old leader
          reportAll(2);
          elect("n1", "n2", "n4");
          report(30, "n1", "n2", "n4");
          reportAll(2);
        }
        case 2 -> { // n4 is removed, and keeps its last leader
          String[] all = voters;
          voters = new String[] {"n1", "n2", "n3"};
          elect(voters);
          reportAll(30);
          voters = all;
        }
        case 3 -> {
          run.restart("n3");
          terms.put("n3", run.violates("term-regression") ? 1 : term);
          reportAll(2);
        }
        default -> {
          leaders.put("n3", run.violates("two-leaders") ? "n3" : leaders.get("n3"));
          reportAll(3);
        }
      }
      follow(voters);
    }
  }

  @Test
  void onRaftGroupsWithElectionsPausesRemovalsAndRestarts() {
    assertBothAreRight(
        run -> {
          Group group = new Group(run);
          for (int i = 0; i < 3; i++) {
            group.reportAll(20);
            group.episode();
          }
          group.reportAll(20);
        },
        spans -> spans.raft().satisfiesInvariants(),
        "stale-leader",
        "term-regression",
        "two-leaders");
  }

  @Test
  void onRestartsJustBeforeTheEnd() {
    assertBothAreRight(
        run -> {
          Group group = new Group(run);
          group.reportAll(20);
          run.restart("n3");
          group.terms.put("n3", run.violates("term-regression") ? 1 : group.term);
          group.reportAll(2);
        },
        spans -> spans.raft().satisfiesInvariants(),
        "term-regression");
  }

  @Test
  void onVotersThatRestartJustBeforeTheEnd() {
    assertBothAreRight(
        run -> {
          Group group = new Group(run);
          group.reportAll(20);
          group.vote("n3", "n1", true);
          group.vote("n4", "n2", true);
          group.reportAll(1 + run.random.nextInt(20));
          if (run.random.nextBoolean()) {
            run.restart("n3");
          }
          group.vote("n3", "n2", run.violates("double-vote"));
          group.reportAll(2);
        },
        spans -> spans.raft().satisfiesInvariants(),
        "double-vote");
  }

  /** Only n1 creates blocks, and only its followers report their heights. */
  private static void grow(Run run, int seconds, int[] height, boolean doesLag) {
    int stuckAt = height[0];
    run.repeat(
        seconds,
        () -> {
          run.span(
              "n1",
              "ledger.block_create",
              Map.of(
                  "ledger.block.height",
                  ++height[0],
                  "ledger.block.hash",
                  "h" + run.second,
                  "ledger.block.final",
                  true));
          run.span("n2", "ledger.status", Map.of("ledger.block.height", height[0]));
          run.span(
              "n3", "ledger.status", Map.of("ledger.block.height", doesLag ? stuckAt : height[0]));
        });
  }

  @Test
  void onChainsWhoseOnlyProducerRestarts() {
    assertBothAreRight(
        run -> {
          int[] height = {0};
          grow(run, 20, height, false);
          grow(run, run.lengthOf("stalled-chain", 60), height, true);
          grow(run, 20, height, false);
          run.second += 20;
          run.restart("n1");
          height[0] -= run.violates("ledger-fork") ? 10 : 0;
          grow(run, 30, height, false);
        },
        spans -> spans.ledger().satisfiesInvariants(),
        "stalled-chain",
        "ledger-fork");
  }

  @Test
  void onTrainingsThatBeginWithTheFirstRoundAgain() {
    assertBothAreRight(
        run -> {
          for (int training = 0; training < 3; training++) {
            int rounds = 1 + run.random.nextInt(4);
            int staleRound = run.violates("stale-model") ? 1 + run.random.nextInt(rounds) : 0;
            for (int round = 1; round <= rounds; round++, run.second += 10) {
              for (String node : List.of("n1", "n2", "n3")) {
                String model = round == staleRound && node.equals("n3") ? "old" : "m" + run.second;
                run.span(
                    node,
                    "fl.local_training",
                    Map.of("fl.round", round, "fl.global_model.hash", model));
              }
            }
          }
        },
        spans -> spans.fl().satisfiesInvariants(),
        "stale-model");
  }
}
