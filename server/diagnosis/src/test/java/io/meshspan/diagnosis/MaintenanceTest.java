package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.Linker;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.topology.Topology;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.node.MeshId;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a silence for one server mutes, and what still alerts. */
@Tag("slow")
final class MaintenanceTest {
  private static final FindingKinds KINDS = FindingKinds.ofBuild();
  private static final List<String> OF_NODES =
      List.of("kill", "slow-disk", "hung-disk", "fenced-broker", "out-of-sync", "lost-leader");
  private static final List<String> OF_CLUSTER =
      List.of("no-leader", "offline-partitions", "unstable-leader", "lost-quorum", "stall");

  private record Fault(FindingReport report, long until) {}

  private static Set<Long> muted(List<Finding> findings, long now, Set<String> nodes) {
    Instant time = Instant.EPOCH.plusNanos(now);
    Silences silences = Silences.open(Clock.fixed(time, ZoneOffset.UTC), Optional.empty());
    for (String node : nodes) {
      var unused = silences.add(new FindingMatcher("", node, ""), time.plusSeconds(60), "", "");
    }
    return silences.silencedBy(findings).keySet();
  }

  @ParameterizedTest
  @CsvSource({
    "no-leader, 62, 1",
    "no-leader, 360, 2",
    "offline-partitions, 62, 1",
    "offline-partitions, 360, 2"
  })
  void anOutageAlertsWhileABrokerIsSilenced(String kind, int from, int incidents) {
    Servers servers = new Servers("kraft");
    servers.silent(60, 400, "k5");
    for (String node : List.of("k1", "k2", "k3", "k4")) {
      if (kind.equals("no-leader")) {
        servers.leaderless(from, 400, node);
      } else {
        servers.during(
            from,
            400,
            node,
            "replication.status",
            (span, any) -> span.with("replication.partitions.offline", 3));
      }
    }
    List<Finding> findings = servers.run(400).findings();

    Set<Long> muted = muted(findings, Scene.nanos(400), Set.of("k5"));

    assertThat(Scene.names(findings)).containsExactlyInAnyOrder("silent k5", kind + " mesh");
    assertThat(findings).allMatch(it -> muted.contains(it.id()) == isAbout(it, Set.of("k5")));
    assertThat(findings.stream().map(Finding::incident).distinct()).hasSize(incidents);
  }

  @Test
  void inAnyHistoryOnlyWhatIsNamedAndItsPromptMildConsequencesAreMuted() {
    long seed = Long.getLong("test.seed", 20_270_102L);
    Set<String> cases = new HashSet<>();
    for (int history = 0; history < 60; history++) {
      Random random = new Random(31 * seed + history);
      Set<String> silenced = new HashSet<>(List.of("k5", "k" + (4 + random.nextInt(2))));
      List<Fault> faults = faults(random);
      FindingLog log = new FindingLog(() -> {}, () -> {});
      Topology topology =
          new Topology(new Nodes(DiagnosisSettings.DEFAULTS, new BlindSpots()), () -> {});
      Linker linker = new Linker(log, topology, () -> KINDS);
      for (long now = 0; now < 15 * MINUTE; now += 10 * SECOND) {
        for (Fault each : faults) {
          if (each.report().since() < now && now < each.until()) {
            log.report(each.report(), now, FindingLog.HOLD, now);
          }
        }
        linker.link(now);
        var unused = log.flush(now);
        check(
            log.history().findings(),
            now,
            silenced,
            "seed " + seed + ", history " + history,
            cases);
      }
    }
    assertThat(cases).containsExactlyInAnyOrder("named", "expected", "unexpected", "unrelated");
  }

  /** A fault of k5, and others shortly or long after it. */
  private static List<Fault> faults(Random random) {
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      boolean isOfNode = i == 0 || random.nextBoolean();
      List<String> kinds = isOfNode ? OF_NODES.subList(0, i == 0 ? 3 : 6) : OF_CLUSTER;
      Subject node = new Subject.OfNode(i == 0 ? "k5" : "k" + (1 + random.nextInt(5)), true);
      FindingKey key =
          FindingKey.of(
              MeshId.DEFAULT,
              kinds.get(random.nextInt(kinds.size())),
              isOfNode ? node : Subject.Whole.MESH);
      long since = (60 + (i == 0 ? 0 : random.nextInt(random.nextBoolean() ? 90 : 700))) * SECOND;
      faults.add(
          new Fault(
              new FindingReport(key, false, "", since, Confidence.CERTAIN, "", List.of()),
              since + (20 + random.nextInt(800)) * SECOND));
    }
    return faults;
  }

  private static void check(
      List<Finding> all, long now, Set<String> silenced, String history, Set<String> cases) {
    Set<Long> muted = muted(all, now, silenced);
    List<Finding> named = all.stream().filter(each -> isAbout(each, silenced)).toList();
    for (Finding each : all.stream().filter(Finding::isOpen).toList()) {
      Optional<Finding> cause =
          named.stream().filter(it -> it.id() == each.cause().orElse(0)).findFirst();
      var isMuted = assertThat(muted.contains(each.id())).as("%s: %s", history, each);
      if (named.contains(each)) {
        isMuted.isTrue();
        cases.add("named");
      } else if (cause.filter(it -> it.isOpen() && isExpected(each, it)).isPresent()) {
        isMuted.isTrue();
        cases.add("expected");
      } else if (named.stream().noneMatch(it -> isExpected(each, it))) {
        isMuted.isFalse();
        cases.add(cause.isPresent() ? "unexpected" : "unrelated");
      }
    }
  }

  private static boolean isExpected(Finding finding, Finding named) {
    return Math.abs(finding.report().since() - named.report().since()) <= MINUTE
        && severity(finding).compareTo(severity(named)) <= 0;
  }

  private static Severity severity(Finding finding) {
    return KINDS.get(finding.report().kind()).severity();
  }

  private static boolean isAbout(Finding finding, Set<String> nodes) {
    return nodes.containsAll(finding.report().subjectTexts());
  }
}
