package io.meshspan.backend;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.model.group.GroupReport;
import io.meshspan.query.QueryService;
import io.meshspan.query.changes.Change;
import io.meshspan.query.changes.ChangeReport;
import io.meshspan.query.changes.ChangeType;
import io.meshspan.query.changes.Focus;
import io.meshspan.query.protocols.Groups;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives each recording to the diagnosis and to a store, and asks both for the leader every five
 * seconds. The diagnosis notices a dead process sooner, and an election up to a batch later. So
 * they are compared only where the status is the same from five seconds before to two after.
 */
@Tag("slow")
final class LeaderAgreementTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long START = 1_800_000_000L * SECOND;
  private static final Pattern OF_GROUP = Pattern.compile(" (raft\\.(status|commit)|mesh\\.view) ");
  private static final Pattern NEW_LEADER =
      Pattern.compile("(?:new \\w+: [^,]*→|lost its \\w+) (.+?)(?:,| for \\d| \\(|$)");

  /**
   * Three members of JGroups 5.5.7. The coordinator is killed and restarts; later one is paused.
   */
  private static final Path VIEWS =
      Path.of("src/test/resources/io/meshspan/backend/jgroups-coordinators.txt");

  @AutoClose
  private final SpanStore store = new MemoryStore(new StoreLimits(200_000, 100_000, 1L << 29));

  private final QueryService queries = QueryService.of(store).withScanTime(Duration.ofMinutes(10));
  private final Diagnosis diagnosis =
      new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);

  static List<Path> recordingsWithGroups() throws IOException {
    List<Path> found = new ArrayList<>(List.of(VIEWS));
    for (Path each : Recording.all()) {
      if (OF_GROUP.matcher(Files.readString(each)).find()) {
        found.add(each);
      }
    }
    return found;
  }

  @ParameterizedTest
  @MethodSource("recordingsWithGroups")
  void theStatusTheViewsAndTheChangeReportNameTheSameLeader(Path recording) throws IOException {
    List<Span> spans = Recording.read(recording, "test", START);
    TreeMap<Long, String> disagreements = new TreeMap<>();
    boolean hasStatuses = spans.stream().anyMatch(it -> GroupReport.of(it).isPeriodic());
    Set<String> previous = Set.of();
    Optional<Set<String>> status = Optional.empty();
    long changedAt = 0;
    long comparedAt = 0;
    int compared = 0;
    int next = 0;
    for (long now = spans.get(0).endEpochNanos() / SECOND * SECOND;
        next < spans.size();
        now += SECOND) {
      int first = next;
      while (next < spans.size() && spans.get(next).endEpochNanos() <= now) {
        next++;
      }
      receive(spans.subList(first, next), now);
      Optional<Set<String>> before = status;
      status = leadersOfStatus(now);
      if (!status.equals(before)) {
        changedAt = now;
        disagreements.tailMap(now - 2 * SECOND).clear();
      }
      if (status.isPresent() && now - changedAt >= 5 * SECOND && now % (5 * SECOND) == 0) {
        compared++;
        TimeRange range = new TimeRange(now - 600 * SECOND, now);
        Map<String, Set<String>> answers = new HashMap<>();
        answers.put("nodes", leadersOfNodes(range));
        answers.put("view", leadersOfView(new TimeRange(now - 2 * SECOND, now)));
        // A report lists the changes of statuses, and so needs an earlier leader.
        if (hasStatuses && !previous.isEmpty() && !previous.equals(status.get())) {
          answers.put("report", leadersOfReport(new TimeRange(comparedAt, now)));
        }
        previous = status.get();
        comparedAt = now;
        if (!answers.values().stream().allMatch(status.get()::equals)) {
          disagreements.put(
              now, "%s s: %s, but %s".formatted((now - START) / SECOND, status.get(), answers));
        }
      }
    }

    assertThat(compared).isGreaterThan(2);
    assertThat(disagreements).isEmpty();
  }

  private void receive(List<Span> batch, long now) {
    store.append(batch);
    queries.nodes().observe(batch);
    diagnosis.observe(batch, now);
    var unused = diagnosis.evaluate(now);
  }

  /** Empty if the status has no such figure, or does not know. */
  private Optional<Set<String>> leadersOfStatus(long now) {
    return diagnosis.vitals(now).all().stream()
        .flatMap(it -> it.figures().stream())
        .filter(it -> it.name() == Figure.Name.LEADER && it.value().isPresent())
        .findFirst()
        .map(it -> it.text().equals("none") ? Set.of() : Set.of(it.text().split(", | and ", -1)));
  }

  private Set<String> leadersOfNodes(TimeRange range) {
    Set<String> leaders = new TreeSet<>();
    for (NodeRoles node : NodeRoles.of(queries, range).nodes()) {
      if (node.isLeader() || node.roles().stream().anyMatch(it -> it.startsWith("coordinator"))) {
        leaders.add(node.name());
      }
    }
    return leaders;
  }

  private Set<String> leadersOfView(TimeRange range) {
    return Stream.concat(
            groups(range, false).flatMap(it -> it.leader().stream()),
            groups(range, true).flatMap(it -> it.sides().keySet().stream()))
        .collect(Collectors.toSet());
  }

  private Stream<Groups.Group> groups(TimeRange range, boolean hasViews) {
    return Groups.of(queries, range, hasViews, Optional.empty(), range.endEpochNanos())
        .groups()
        .stream();
  }

  private Set<String> leadersOfReport(TimeRange range) {
    Set<String> named = new TreeSet<>();
    for (Change line :
        ChangeReport.of(queries, range, Optional.empty(), List.of(), Focus.NONE).changes()) {
      Matcher matcher = NEW_LEADER.matcher(line.text());
      boolean isLeaderless = line.until().isEmpty() && line.text().startsWith("lost");
      // Earlier elections are listed too. One that took under a second has no end.
      long end = line.until().orElse(line.at().orElse(0L) + SECOND);
      if (line.type() == ChangeType.STATE
          && (isLeaderless || end >= range.startEpochNanos())
          && matcher.find()) {
        named.add(isLeaderless ? "none" : matcher.group(1));
      }
    }
    assertThat(named).as("lines about the leader in %s", range).isNotEmpty();
    named.remove("none");
    return named;
  }
}
