package io.meshspan.query.protocols;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static io.meshspan.query.protocols.StoredSpans.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.protocols.GroupTimeline.Member;
import io.meshspan.query.protocols.GroupTimeline.State;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the Raft view with a simulation of five servers that has a new fault each minute. */
final class GroupsTest {
  private static final int SERVERS = 5;
  private static final int MINUTES = 6;
  private static final int ENTRIES_PER_SECOND = 10;
  private static final int NOBODY = -1;

  /** No span can show a fault earlier: a status is missed after 15 s. */
  private static final int UNCERTAIN_SECONDS = 18;

  @AutoClose private final StoredSpans stored = new StoredSpans();
  private final TreeMap<Double, Phase> truth = new TreeMap<>();

  private enum Fault {
    NONE,
    DEAD,
    SLOW,
    CUT_OFF,
    /** The leader works, but its spans stop. */
    UNTRACED,
    NO_MAJORITY
  }

  /** The victim's commit index stays at that of the start. */
  private record Phase(double start, int leader, int term, Fault fault, int victim) {
    boolean sends(int server) {
      return server != victim || (fault != Fault.DEAD && fault != Fault.UNTRACED);
    }

    boolean hasLeader(int server) {
      return leader != NOBODY && (server != victim || fault != Fault.CUT_OFF);
    }

    long index(int server, double second) {
      return (long) (ENTRIES_PER_SECOND * (server == victim || leader == NOBODY ? start : second));
    }
  }

  private static String name(int server) {
    return "n" + server;
  }

  private void add(double second, int server, String span, String attributes) {
    stored.add(second, resource("service.name=kv mesh.node.id=" + name(server)), span, attributes);
  }

  private void simulate(Random random, boolean hasStatuses) {
    int leader = 0;
    int term = 0;
    for (int minute = 0; minute < MINUTES; minute++) {
      // Without statuses, no span shows the last two faults.
      Fault fault = minute == 0 ? Fault.NONE : Fault.values()[random.nextInt(hasStatuses ? 6 : 4)];
      double start = 60 * minute + random.nextDouble();
      int other = (leader + 1 + random.nextInt(SERVERS - 1)) % SERVERS;
      boolean elects =
          minute == 0 || truth.lastEntry().getValue().leader == NOBODY || random.nextBoolean();
      int victim = elects ? leader : other;
      if (elects && fault != Fault.NO_MAJORITY) {
        leader = other;
        add(start, leader, Activity.ELECTION, "raft.election.outcome=won raft.term=" + ++term);
      }
      truth.put(
          start,
          switch (fault) {
            case NONE -> new Phase(start, leader, term, fault, NOBODY);
            case UNTRACED -> new Phase(start, leader, term, fault, leader);
            case NO_MAJORITY -> new Phase(start, NOBODY, term, fault, NOBODY);
            default -> new Phase(start, leader, term, fault, victim);
          });
    }
    for (Phase phase : truth.values()) {
      double end = Optional.ofNullable(truth.higherKey(phase.start)).orElse(60.0 * MINUTES);
      for (int server = 0; server < SERVERS; server++) {
        // A server reports at each change, and then once a second.
        for (double at = phase.start + 0.005 * (server + 1);
            at < end && phase.sends(server);
            at += 0.9 + 0.2 * random.nextDouble()) {
          report(phase, server, at, hasStatuses);
        }
      }
    }
  }

  private void report(Phase phase, int server, double at, boolean hasStatuses) {
    String role =
        server == phase.leader ? "leader" : phase.hasLeader(server) ? "follower" : "candidate";
    String state =
        "raft.role=%s raft.term=%s raft.commit.index=%s"
            .formatted(role, phase.term, phase.index(server, at));
    if (hasStatuses) {
      String leader = phase.hasLeader(server) ? " raft.leader.id=" + name(phase.leader) : "";
      add(at, server, Activity.STATUS, state + leader + " raft.voters=[n0,n1,n2,n3,n4]");
    } else if (server != phase.victim) {
      add(at, server, Activity.COMMIT, state);
    } else if (phase.fault == Fault.CUT_OFF) {
      add(
          at,
          server,
          Activity.PRE_VOTE,
          "raft.pre_vote.outcome=unanswered raft.term=" + phase.term);
    }
  }

  private static long nanos(double second) {
    return until(second).endEpochNanos();
  }

  private List<Groups.Group> groups(double from, double to, String filter) {
    return Groups.of(
            stored.queries().withScanTime(Duration.ofMinutes(10)),
            new TimeRange(nanos(from), nanos(to)),
            false,
            Optional.of(filter)
                .filter(it -> !it.isEmpty())
                .flatMap(it -> TraceQl.parse(it).exactPredicate()),
            Long.MAX_VALUE)
        .groups();
  }

  private static List<String> names(Groups.Group group, Predicate<Member> test) {
    return group.members().stream().filter(test).map(Member::node).toList();
  }

  @ParameterizedTest(name = "seed {0}, statuses {1}")
  @CsvSource({
    "1,true", "2,true", "3,true", "4,true", "5,true", "6,true", "7,false", "8,false", "9,false"
  })
  void theKeyFiguresAreTrueInAnyRangeAndUnderAnyFilter(long seed, boolean hasStatuses) {
    Random random = new Random(seed);
    simulate(random, hasStatuses);
    for (int i = 0; i < 20; i++) {
      double to = 60 * random.nextInt(MINUTES) + random.nextDouble(1 + UNCERTAIN_SECONDS, 60);
      double from = Math.max(0, to - Math.exp(random.nextDouble(-2, 6)));
      String filter =
          List.of(
                  "",
                  "{ resource.mesh.node.id = \"%s\" }".formatted(name(random.nextInt(SERVERS))),
                  "{ span.raft.role = \"follower\" }",
                  "{ name = \"raft.log_flush\" }")
              .get(random.nextInt(4));
      Phase phase = truth.floorEntry(to).getValue();
      String as = "%s from %s to %s %s".formatted(phase, from, to, filter);
      Groups.Group group = groups(from, to, filter).get(0);
      List<String> victims = phase.victim == NOBODY ? List.of() : List.of(name(phase.victim));

      assertThat(group.leader())
          .as(as)
          .isEqualTo(Optional.of(name(phase.leader)).filter(any -> phase.leader != NOBODY));
      assertThat(group.term()).as(as).isEqualTo(phase.leader == NOBODY ? -1 : phase.term);
      assertThat(names(group, it -> it.lag() > 0))
          .as(as)
          .isEqualTo(phase.fault == Fault.UNTRACED ? List.of() : victims);
      assertThat(names(group, Member::isSilent))
          .as(as)
          .isEqualTo(hasStatuses && !phase.sends(phase.victim) ? victims : List.of());
      if (phase.fault == Fault.SLOW && hasStatuses) {
        long lag = phase.index(phase.leader, to) - phase.index(phase.victim, to);
        assertThat(group.members().get(phase.victim).lag())
            .as(as)
            .isBetween(lag - 3 * ENTRIES_PER_SECOND, lag);
      }
      if (filter.isEmpty() && phase.leader != NOBODY && phase.sends(phase.leader)) {
        assertThat(statesAt(group, to - 0.01))
            .as(as)
            .containsOnlyOnce(name(phase.leader) + " LEADER");
      }
    }
  }

  private static List<String> statesAt(Groups.Group group, double second) {
    List<String> states = new ArrayList<>();
    for (Member member : group.members()) {
      member.periods().stream()
          .filter(it -> it.from() <= nanos(second) && nanos(second) < it.to())
          .forEach(it -> states.add(member.node() + " " + it.status().state()));
    }
    return states;
  }

  @Test
  void theWinnerOfAShortElectionLeadsFromItsFirstStatus() {
    for (int server : List.of(0, 1)) {
      add(9.5, server, Activity.STATUS, "raft.role=follower raft.term=1 raft.leader.id=n2");
      add(10, server, Activity.STATUS, "raft.role=candidate raft.term=2");
    }
    add(10.027, 0, Activity.STATUS, "raft.role=leader raft.term=2 raft.leader.id=n0");
    add(10.030, 1, Activity.STATUS, "raft.role=follower raft.term=2 raft.leader.id=n0");

    Groups.Group group = groups(9.8, 11, "").get(0);

    assertThat(statesAt(group, 9.9)).containsExactly("n0 FOLLOWER", "n1 FOLLOWER");
    assertThat(statesAt(group, 10.01))
        .noneMatch(it -> it.endsWith(" LEADER") || it.endsWith("FOLLOWER"));
    assertThat(statesAt(group, 10.04)).containsExactly("n0 LEADER", "n1 FOLLOWER");
  }

  @Test
  void aVoterThatHasNotYetHeardOfTheWinnerHasLostNoLeader() {
    add(9, 0, Activity.STATUS, "raft.role=candidate raft.term=1");
    add(10, 0, Activity.STATUS, "raft.role=leader raft.term=1 raft.leader.id=n0");
    add(13, 0, Activity.STATUS, "raft.role=leader raft.term=1 raft.leader.id=n0");
    add(10.05, 2, Activity.STATUS, "raft.role=follower raft.term=1 raft.leader.id=n0");
    for (double second : List.of(9.1, 10.1, 13.1)) {
      add(second, 1, Activity.STATUS, "raft.role=candidate raft.term=1");
    }

    Groups.Group group = groups(9, 14, "").get(0);

    assertThat(statesAt(group, 10.5)).contains("n0 LEADER", "n1 NO_LEADER");
    assertThat(statesAt(group, 13.5)).contains("n0 LEADER", "n1 LOST_LEADER");
  }

  @Test
  void anIdleGroupWithoutStatusesKeepsItsLeader() {
    add(1, 0, Activity.ELECTION, "raft.election.outcome=won raft.term=2");

    assertThat(statesAt(groups(900, 960, "").get(0), 930)).containsExactly("n0 LEADER");
  }

  @Test
  void aServerThatWasRemovedIsNeitherSilentNorBehind() {
    add(
        1,
        1,
        Activity.STATUS,
        "raft.role=follower raft.leader.id=n0 raft.commit.index=1 raft.voters=[n0,n1]");
    IntStream.range(1, 40)
        .forEach(
            second ->
                add(
                    second,
                    0,
                    Activity.STATUS,
                    "raft.role=leader raft.voters=[n0] raft.commit.index=" + second));

    Groups.Group group = groups(0, 40, "").get(0);

    assertThat(names(group, it -> it.isSilent() || it.lag() > 0)).isEmpty();
    assertThat(group.members().get(1).periods())
        .last()
        .matches(it -> it.status().state() == State.SILENT);
  }

  @Test
  void groupsWithOneIdAndNoCommonVoterAreNoSplit() {
    add(0.5, 3, Activity.ELECTION, "raft.election.outcome=won raft.term=1");
    for (int server = 0; server < 4; server++) {
      String peers = server < 2 ? "n0 raft.voters=[n0,n1]" : "n3 raft.voters=[n2,n3]";
      add(1, server, Activity.STATUS, "raft.term=1 raft.leader.id=" + peers);
    }

    assertThat(groups(0, 2, ""))
        .extracting(Groups.Group::sides)
        .containsExactlyInAnyOrder(
            Map.of("n0", List.of("n0", "n1")), Map.of("n3", List.of("n2", "n3")));
  }

  @Test
  void aKilledLeaderDoesNotLeadBesideItsSuccessor() {
    for (int second = 0; second < 20; second++) {
      for (int server = second < 5 || second > 12 ? 0 : 1; server < 3; server++) {
        int leader = second < 6 ? 0 : 1;
        String process = server == 0 && second > 12 ? " process.pid=2" : " process.pid=1";
        stored.add(
            second,
            resource("service.name=kv mesh.node.id=" + name(server) + process),
            Activity.STATUS,
            "raft.term=%s raft.leader.id=n%<s".formatted(leader));
      }
    }

    assertThat(groups(0, 10, "").get(0).sides()).containsOnlyKeys("n1");
    for (int end : List.of(10, 20)) {
      assertThat(statesAt(groups(0, end, "").get(0), 8))
          .containsExactly("n1 LEADER", "n2 FOLLOWER");
    }
  }

  @Test
  void aFormerLeaderIsNotBehindWhereOnlyLeadersReportCommits() {
    add(1, 0, Activity.COMMIT, "raft.role=leader raft.term=1 raft.commit.index=1");
    for (int second = 2; second < 40; second++) {
      add(second, 1, Activity.COMMIT, "raft.role=leader raft.term=2 raft.commit.index=" + second);
      stored.add(
          second,
          resource("service.name=kv mesh.node.id=n0"),
          Activity.REPLICATION,
          SpanKind.SERVER,
          "raft.term=2");
    }

    assertThat(names(groups(0, 40, "").get(0), it -> it.lag() > 0)).isEmpty();
  }

  @Test
  void aDeadCoordinatorKeepsItsNameInALaterRange() {
    add(1, 0, Activity.VIEW, "mesh.member.id=a mesh.coordinator.id=a");
    IntStream.range(1, 40)
        .forEach(second -> add(second, 1, Activity.VIEW, "mesh.member.id=b mesh.coordinator.id=a"));

    Groups.Group group =
        Groups.of(
                stored.queries(),
                new TimeRange(nanos(35), nanos(40)),
                true,
                Optional.empty(),
                Long.MAX_VALUE)
            .groups()
            .get(0);

    assertThat(group.sides()).isEqualTo(Map.of("n0", List.of("n1")));
    assertThat(names(group, Member::isSilent)).containsExactly("n0");
  }

  @Test
  void aGroupThatSendsNothingMoreIsNotReporting() {
    add(1, 0, Activity.STATUS, "raft.role=leader");
    add(1, 1, Activity.STATUS, "raft.leader.id=n0");

    assertThat(names(groups(0, 40, "").get(0), Member::isSilent)).containsExactly("n0", "n1");
  }

  @Test
  void aServerWhoseClockIsLateStillReports() {
    for (int second = 40; second < 100; second++) {
      add(second, 0, Activity.STATUS, "raft.role=leader");
      Span late =
          Span.builder(new TraceId(1, second), new SpanId(1), Activity.STATUS)
              .times(nanos(second - 40), nanos(second - 40))
              .resource(resource("service.name=kv mesh.node.id=n1"))
              .build();
      stored.queries().nodes().observe(List.of(late), nanos(second));
      add(second - 40, 1, Activity.STATUS, "raft.leader.id=n0");
    }

    assertThat(names(groups(0, 100, "").get(0), Member::isSilent)).isEmpty();
  }
}
