package io.meshspan.diagnosis.score;

import static io.meshspan.diagnosis.score.Timeline.step;
import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.score.Scorecard.Notice;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disturbs each alerting fault of the scoreboard while it lasts. To make it last, its last seconds
 * are repeated. A case is named {@code RECORDING/FAULT CHECK}.
 *
 * <p>By default each fault of the smaller recordings gets one seeded check. {@code test.soak} runs
 * all cases, and {@code test.cases} those that match a regular expression.
 */
@Tag("slow")
@Tag("rounds")
final class DisturbedFaultsTest {
  private static final long SEED = Long.getLong("test.seed", 20_270_108L);
  private static final boolean IS_SOAK = Boolean.getBoolean("test.soak");
  private static final String CASES = System.getProperty("test.cases", "");
  private static final long SMALL_RECORDING = 400_000;
  private static final int AFTERMATH = step(12 * 60);

  /** Longer than any rule's memory of an hour. */
  private static final int STRETCH = step(IS_SOAK ? 25 * 3600 : 80 * 60);

  private enum Check {
    STRETCH,
    BACKEND_RESTART,
    APPLICATION_RESTART,
    GAP,
    HEARTBEATS,
    NEIGHBOR,
    LATE_SPANS,
    PROMPT_END,
    END_WHILE_DOWN
  }

  /**
   * An alerting fault. Times are steps.
   *
   * @param alert the finding that explains the others, in the undisturbed run
   * @param end the last one in which the fault is known to last
   * @param healthyUntil the last one before the next fault
   */
  private record Case(
      Timeline recording, Fault fault, Finding alert, int alertAt, int end, int healthyUntil) {
    boolean showsRecovery() {
      return step(fault.end()) <= healthyUntil - step(20);
    }

    /** Its alert in another run. */
    Optional<Finding> alertIn(SimulatedBackend backend) {
      return backend.diagnosis().findings().stream()
          .filter(each -> !each.report().isHint())
          .filter(each -> keyOf(each).equals(keyOf(alert)))
          .reduce((earlier, later) -> later);
    }

    private static FindingKey keyOf(Finding finding) {
      return finding.report().findingKey().stable();
    }
  }

  @TempDir Path data;

  @TestFactory
  Stream<DynamicTest> anAlertEndsWithItsFaultAndNotBefore() throws IOException {
    List<Pattern> exempt =
        Files.readAllLines(Path.of("src/test/resources/io/meshspan/diagnosis/score/exempt.list"))
            .stream()
            .filter(line -> !line.matches("(#.*)?"))
            .map(Pattern::compile)
            .toList();
    return Recording.all().stream().flatMap(each -> testsOf(each, exempt));
  }

  private Stream<DynamicTest> testsOf(Path file, List<Pattern> exempt) {
    try {
      boolean isQuick = !IS_SOAK && CASES.isEmpty();
      if (isQuick && Files.size(file) > SMALL_RECORDING) {
        return Stream.empty();
      }
      List<DynamicTest> tests = new ArrayList<>();
      List<Case> cases = null;
      for (Fault fault : Labels.of(file)) {
        String prefix = Recording.nameOf(file) + "/" + fault.name() + " ";
        Check chosen =
            Check.values()[new Random(SEED + prefix.hashCode()).nextInt(Check.values().length)];
        for (Check check : Check.values()) {
          String name = prefix + check;
          if (isQuick ? check != chosen : !Pattern.compile(CASES).matcher(name).find()) {
            continue;
          }
          cases = cases == null ? casesOf(file) : cases;
          cases.stream()
              .filter(it -> it.fault().name().equals(fault.name()))
              .filter(it -> check.compareTo(Check.PROMPT_END) < 0 || it.showsRecovery())
              .filter(any -> exempt.stream().noneMatch(it -> it.matcher(name).matches()))
              .forEach(it -> tests.add(dynamicTest(name, () -> run(name, it, check))));
        }
      }
      return tests.stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Case> casesOf(Path file) throws IOException {
    List<Span> spans = Recording.read(file, Recording.nameOf(file), Playback.START);
    Timeline timeline = Timeline.of(spans);
    List<Fault> faults = Labels.of(file);
    IncidentHistory.Recorder recorder = new IncidentHistory.Recorder();
    List<Finding> alerts = new ArrayList<>();
    Playback.run(
        spans,
        (findings, second) -> {
          recorder.accept(findings, second);
          alerts.clear();
          findings.stream().filter(each -> !each.report().isHint()).forEach(alerts::add);
        });
    List<Case> cases = new ArrayList<>();
    for (Verdict verdict : new Scorecard(faults, recorder.histories()).verdicts()) {
      Fault fault = verdict.fault();
      int healthyUntil =
          faults.stream()
              .filter(each -> each.start() > fault.start())
              .mapToInt(each -> step(each.start() - 2))
              .min()
              .orElse(timeline.last());
      Optional<Notice> notice =
          verdict.own().stream()
              .filter(it -> it.isAlert() && !it.incident().isDropped())
              .findFirst();
      alerts.stream()
          .filter(each -> notice.filter(it -> it.incident().id == each.incident()).isPresent())
          .filter(each -> fault.covers(Playback.seconds(each.foundAt())))
          .min(Comparator.comparing(each -> each.cause().isPresent()))
          .ifPresent(
              alert -> {
                // A label's end may include the time that a server takes to recover.
                double until = Playback.seconds(alert.until().orElse(Long.MAX_VALUE));
                int end = Math.min(timeline.last(), step(Math.min(fault.end(), until) - 1));
                double alertAt =
                    Math.max(notice.orElseThrow().second(), Playback.seconds(alert.foundAt()));
                cases.add(new Case(timeline, fault, alert, step(alertAt), end, healthyUntil));
              });
    }
    return cases;
  }

  private void run(String name, Case fault, Check check) throws IOException {
    Random random = new Random(SEED + name.hashCode());
    switch (check) {
      case LATE_SPANS -> alertsOnTime(name, fault, random.nextBoolean() ? 3 * MINUTE : HOUR);
      case PROMPT_END, END_WHILE_DOWN -> ends(name, fault, check);
      default -> staysOpen(name, fault, check, random);
    }
  }

  private static SimulatedBackend playedUntil(int end, Timeline timeline, long ahead) {
    SimulatedBackend backend = new SimulatedBackend(timeline.first(), ahead);
    backend.runUntil(end, 1, timeline::at, step -> {});
    return backend;
  }

  private void staysOpen(String name, Case fault, Check check, Random random) throws IOException {
    // An absence's label may include the node's last spans, and the first ones of its successor.
    FindingReport report = fault.alert().report();
    boolean isAbsence = report.findingKey().isAbsence();
    int start =
        step(Math.max(fault.fault().start(), isAbsence ? Playback.seconds(report.since()) : 0));
    int middle = Math.max(fault.alertAt(), (start + fault.end()) / 2);
    int cut = isAbsence ? Math.min(middle, fault.end()) : fault.end();
    int length = Math.max(1, cut - start);
    // The first half of a fault is often its onset. Most statuses have a period that divides 10 s.
    int period = length < 40 ? length : Math.min(120, length / 40 * 20);
    Timeline timeline = fault.recording().repeating(cut - period, cut);
    int from = Math.max(cut, fault.alertAt()) + random.nextInt(period);
    SimulatedBackend backend = playedUntil(from, timeline, 0);
    Optional<Finding> open = fault.alertIn(backend).filter(Finding::isOpen);
    assertThat(open).as("%s: an open alert at %s s", name, from / 2).isPresent();
    Finding alert = open.orElseThrow();

    IntFunction<List<Span>> spans = timeline::at;
    switch (check) {
      case BACKEND_RESTART ->
          backend.restart(step(5 + random.nextInt(120)), Files.createTempDirectory(data, "run"));
      case APPLICATION_RESTART -> {
        int back = from + step(5 + random.nextInt(40));
        timeline.restartProcesses(back);
        spans = step -> step < back ? List.of() : timeline.at(step);
      }
      case GAP -> {
        int back = from + step(20 + random.nextInt(300));
        spans = step -> step < back ? List.of() : timeline.at(step);
      }
      case HEARTBEATS -> spans = step -> heartbeats(timeline, alert, step);
      case NEIGHBOR -> forgetNeighbor(backend, alert, random);
      default -> {}
    }
    IntConsumer isNotResolved =
        step -> {
          Optional<Finding> now = backend.finding(alert.id());
          if (now.filter(Finding::isOpen).isEmpty()) {
            Phase phase = now.map(it -> it.state().phase()).orElse(Phase.WITHDRAWN);
            String what =
                "%s: %s at %s s, disturbed at %s s"
                    .formatted(name, describe(alert), step / 2, from / 2);
            assertThat(phase).as(what).isNotEqualTo(Phase.RESOLVED);
            // After a day without a sign of its subject, an alert is meant to close without data.
            boolean mayHaveExpired = step >= start + step(24 * 3600);
            assertThat(step % 20 == 0 && !mayHaveExpired ? backend.status() : "")
                .as(what)
                .isNotEqualTo("ok");
          }
        };
    backend.runUntil(from + AFTERMATH, 1, spans, isNotResolved);
    backend.runUntil(check == Check.STRETCH ? from + STRETCH : 0, 10, spans, isNotResolved);
  }

  /** The work of all processes is out of sight. Their agents still report what they see. */
  private static List<Span> heartbeats(Timeline timeline, Finding alert, int step) {
    boolean isOfAgent =
        alert.report().evidence().stream().anyMatch(it -> Nodes.RUNTIME_SPANS.contains(it.name()));
    return Stream.concat(
            step % 20 == 0 ? timeline.heartbeats(step).stream() : Stream.empty(),
            timeline.at(step).stream()
                .filter(each -> isOfAgent && Nodes.RUNTIME_SPANS.contains(each.name())))
        .toList();
  }

  private static void forgetNeighbor(SimulatedBackend backend, Finding alert, Random random) {
    var mesh = alert.report().mesh();
    List<String> others = new ArrayList<>(backend.diagnosis().nodeNames().get(mesh));
    others.removeAll(alert.report().subjectTexts());
    // Without the nodes or the watcher that report it, an alert is meant to close.
    others.removeAll(alert.report().nodes().toList());
    others.removeAll(alert.report().evidence().stream().map(SpanRef::node).toList());
    others.remove(Subject.Whole.MESH.text());
    if (!others.isEmpty()) {
      String neighbor = others.get(random.nextInt(others.size()));
      Clock clock = Clock.fixed(Instant.EPOCH.plusNanos(alert.foundAt()), ZoneOffset.UTC);
      Silences silences = Silences.open(clock, Optional.empty());
      FindingMatcher matcher = new FindingMatcher("", neighbor, "");
      var unused = silences.add(matcher, clock.instant().plusSeconds(3_600), "", "");
      // A service's name includes its replicas, and a silence mutes harm that follows.
      if (alert.cause().isEmpty() && !matcher.test(alert.report().findingKey())) {
        assertThat(silences.silencedBy(backend.diagnosis().findings()))
            .doesNotContainKey(alert.id());
      }
      assertThat(backend.diagnosis().forget(mesh, neighbor)).isTrue();
    }
  }

  /** A constant age is recognized after 15 s, so the first seconds are missing from baselines. */
  private static void alertsOnTime(String name, Case fault, long age) {
    SimulatedBackend backend = playedUntil(fault.alertAt() + step(30), fault.recording(), age);

    // Its subject may widen later, from a node to its service.
    assertThat(backend.diagnosis().findings())
        .as("%s: spans that are %s min old", name, age / MINUTE)
        .filteredOn(each -> Playback.seconds(each.foundAt() - age) > fault.fault().start() - 2)
        .filteredOn(each -> !each.report().isHint())
        .extracting(each -> Case.keyOf(each).kind())
        .contains(Case.keyOf(fault.alert()).kind());
  }

  /** Repeats the last healthy seconds if the next fault comes sooner. */
  private void ends(String name, Case fault, Check check) throws IOException {
    int healthy = fault.healthyUntil();
    int end = step(fault.fault().end());
    int period = Math.min(60, (healthy - end) / 40 * 20);
    Timeline timeline = fault.recording().repeating(healthy - period, healthy);
    SimulatedBackend backend = playedUntil(Math.max(fault.end(), fault.alertAt()), timeline, 0);
    if (check == Check.END_WHILE_DOWN) {
      backend.restart(step(60), Files.createTempDirectory(data, "run"));
    }
    backend.runUntil(
        end + (check == Check.PROMPT_END ? step(120) : AFTERMATH), 1, timeline::at, step -> {});
    long incident = fault.alertIn(backend).orElseThrow().incident();

    assertThat(Incident.of(backend.diagnosis().findings()))
        .filteredOn(each -> each.id() == incident && each.state() != Incident.State.RESOLVED)
        .flatExtracting(Incident::findings)
        .extracting(each -> describe(each) + " " + each.state().phase())
        .as(name)
        .isEmpty();
  }

  private static String describe(Finding finding) {
    return finding.report().kind() + " " + finding.report().subjectTexts();
  }
}
