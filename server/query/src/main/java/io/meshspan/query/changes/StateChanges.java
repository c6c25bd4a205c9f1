package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupState;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.changes.TypedSpans.Sample;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds changes in the attributes of typed spans, such as a new leader or a commit index that stops
 * growing, and typed spans that the baseline lacks. It knows only what the registry declares.
 */
final class StateChanges {
  /** Among more subjects than this, some have a rare span in any range. */
  private static final int MANY_SUBJECTS = 50;

  /** A span is new if it has this many times its usual rate, and was rare. */
  private static final int NEW_FACTOR = 2;

  private static final int MAX_RARE = 2;
  private static final int MAX_ATTRIBUTES = 6;

  private record Subject(MeshId mesh, String name, String subject) {}

  private final ChangeScan scan;
  private final Window window;
  private final ConsumerLag lag = new ConsumerLag();
  private final Function<Node, String> names;

  private StateChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
    names = scan.names();
  }

  /** Takes the number of spans with each name. */
  static void report(ChangeScan scan, Map<String, Long> counts) {
    Map<String, TypedSpans> byName = TypedSpans.read(scan, counts);
    StateChanges changes = new StateChanges(scan);
    Optional.ofNullable(byName.get(SpanNames.CONSUMER_GROUP_LOG_STATUS))
        .ifPresent(it -> it.sorted().forEach(changes.lag::addEnds));
    byName.forEach(changes::report);
  }

  private void report(String name, TypedSpans spans) {
    Map<Subject, List<Sample>> subjects =
        ChangeScan.grouped(
            spans.sorted(),
            it ->
                new Subject(it.node().mesh, name, scan.declarations.subjectOf(name, it.fields())));
    // A sample lacks many of the subjects that it has rarely.
    int minNew = spans.isSampled() || subjects.size() > MANY_SUBJECTS ? Shift.MIN_NEW_SPANS : 1;
    if (spans.isSampled() && scan.declarations.isStatus(name)) {
      scan.truncated.add("protocol states");
    }
    subjects.forEach(
        (subject, all) -> {
          int known = scan.facts.size();
          GroupState.byVoters(all, Sample::node, Sample::report)
              .forEach(it -> reportGroup(subject, it, minNew));
          scan.observed(Source.STATES, scan.facts.size() == known ? 1 : 0);
        });
  }

  /** Spans with another outcome, state or role count as other spans. */
  private void reportNew(Subject subject, List<Sample> all, int minCount) {
    boolean isStatus = scan.declarations.isStatus(subject.name());
    List<Declarations.Key> enums =
        scan.declarations.keysOf(subject.name()).stream()
            .filter(it -> it.isEnum() && !isStatus && !it.name().endsWith(".reason"))
            .toList();
    Map<List<String>, List<Sample>> variants =
        ChangeScan.grouped(
            all.stream().filter(it -> !it.isFailed() || isStatus),
            it -> enums.stream().map(key -> it.fields().text(key.name())).toList());
    variants.forEach(
        (variant, samples) -> {
          List<Sample> now = samples.stream().filter(it -> it.at() >= window.start).toList();
          int before = (int) samples.stream().filter(it -> window.isBaseline(it.at())).count();
          int earlier = samples.size() - now.size();
          // It may have come with an earlier incident, and stayed.
          boolean goesOn =
              earlier > MAX_RARE
                  && !now.isEmpty()
                  && now.get(0).at() - samples.get(earlier - 1).at() < Window.MIN_DATA / 2
                  && now.get(0).at() - window.start < window.step;

          if (now.size() >= minCount
              && before <= (isStatus || minCount > 1 ? 0 : MAX_RARE)
              && !goesOn
              && now.size() > NEW_FACTOR * before * window.ratio()) {
            reportNew(subject, variant, now, before);
          }
        });
  }

  private void reportNew(Subject subject, List<String> variant, List<Sample> now, int before) {
    long longest = now.stream().mapToLong(Sample::nanos).max().orElseThrow();
    String details =
        scan.declarations.describe(subject.name(), now.stream().map(Sample::fields).toList());
    String text =
        title(subject)
            + (details.isEmpty() ? "" : ": " + details)
            + (now.size() > 1 ? ", " + Words.times(now.size()) : "")
            + (before > 0 ? " (before: " + Words.times(before) + ")" : "")
            + (longest >= Window.SECOND / 10
                ? (now.size() > 1 ? ", up to " : ", ") + Words.duration(longest)
                : "");
    scan.newSpans.add(subject.name());
    float[] counts = new float[window.steps];
    now.forEach(each -> counts[window.indexOf(each.at())]++);
    Set<Node> nodes = new HashSet<>();
    for (Sample each : now) {
      if (nodes.add(each.node())) {
        boolean isFirstStatus =
            scan.declarations.isStatus(subject.name())
                && each.at() - each.node().firstAt < Launch.STARTING;
        add(ChangeType.NEW, List.of(subject, variant), subject, each, text)
            .until(window.until(now.get(now.size() - 1).at(), window.step))
            .chart(() -> window.rateChart("spans", counts))
            .rank(
                isFirstStatus
                    ? Rank.MINOR
                    : scan.declarations.rankOf(subject.name(), each.fields()))
            .weight(Math.log10(now.size()));
      }
    }
  }

  private Fact add(ChangeType type, Object same, Subject subject, Sample first, String text) {
    Fact fact =
        scan.add(type, same, first.node(), first.at(), text)
            .example(first.trace(), "")
            .source(subject.name());
    fact.subject = scan.declarations.topicOf(subject.name(), first.fields());
    return fact;
  }

  /** What an operation was about, such as its resource. */
  private static String namesOf(List<Declarations.Key> keys, Sample sample) {
    return keys.stream()
        .filter(
            it ->
                it.name().endsWith(".name")
                    && !it.isSubject()
                    && sample.fields().get(it.name()) != null)
        .map(it -> ", first for " + it.label() + " " + Words.value(sample.fields().get(it.name())))
        .collect(Collectors.joining());
  }

  private static String title(Subject subject) {
    return CodeNames.line(Words.of(subject.name()) + " " + subject.subject(), 160);
  }

  /** Leaders and members get the names that the views show. Other spans pass through unchanged. */
  private void reportGroup(Subject subject, List<Sample> samples, int minNew) {
    Map<String, Node> owners = new HashMap<>();
    samples.forEach(it -> owners.putIfAbsent(it.report().senderId(), it.node()));
    owners.remove("");
    Function<Node, String> nameOf = it -> it.mesh.local(names.apply(it));
    var group = new GroupState<Node>(nameOf, (any, id) -> Optional.ofNullable(owners.get(id)));
    List<Sample> all = new ArrayList<>();
    for (Sample each : samples) {
      if (each.report().isPeriodic()) {
        group.add(each.node(), each.report(), each.at());
        String leader = group.leaderOf(each.node(), each.report());
        each =
            each.withNames(
                leader, id -> owners.containsKey(id) ? nameOf.apply(owners.get(id)) : id);
      }
      all.add(each);
    }
    reportNew(subject, all, minNew);
    Map<Node, List<Sample>> byNode = ChangeScan.grouped(all.stream(), Sample::node);
    Stream<Node> inSides = group.sides(any -> true).values().stream().flatMap(List::stream);
    List<List<Sample>> current =
        group.isPeriodic() ? inSides.map(byNode::get).toList() : List.copyOf(byNode.values());
    // Healthy nodes agree in these.
    scan.declarations.keysOf(subject.name()).stream()
        .filter(any -> scan.declarations.isStatus(subject.name()))
        .filter(it -> it.name().endsWith(".version") || GroupReport.isLeaderKey(it.name()))
        .forEach(it -> reportDisagreement(subject, it, current));
    reportShifts(subject, byNode);
  }

  /**
   * Compares the nodes' last reports, unless they are old. A value that is new has its own line.
   */
  private void reportDisagreement(
      Subject subject, Declarations.Key key, List<List<Sample>> ofNodes) {
    Function<Sample, AttributeValue> valueOf = it -> it.fields().get(key.name());
    Function<List<Sample>, Sample> last = samples -> samples.get(samples.size() - 1);
    Map<String, List<List<Sample>>> byValue =
        ChangeScan.grouped(
            ofNodes.stream()
                .filter(it -> last.apply(it).at() > window.end - Window.MIN_DATA)
                .filter(it -> valueOf.apply(last.apply(it)) != null),
            it -> Words.value(valueOf.apply(last.apply(it))));
    String usual =
        byValue.keySet().stream()
            .sorted()
            .max(Comparator.comparingInt(it -> byValue.get(it).size()))
            .orElse("");
    List<List<Sample>> peers = byValue.remove(usual);
    long since = Math.min(window.start, window.end - Window.MIN_DATA);
    byValue.forEach(
        (value, side) -> {
          String text =
              "%s: %s is %s, but %s on %s peer%s"
                  .formatted(
                      title(subject),
                      key.label(),
                      value,
                      usual,
                      peers.size(),
                      peers.size() > 1 ? "s" : "");
          for (List<Sample> samples : side) {
            if (samples.stream().filter(it -> it.at() > since).map(valueOf).distinct().count()
                == 1) {
              scan.add(ChangeType.DIFFERS, text, samples.get(0).node(), Fact.STANDING, text)
                  .example(last.apply(samples).trace(), "")
                  .rank(Rank.HARM);
            }
          }
        });
  }

  private boolean isUsual(Subject subject, Sample sample) {
    return scan.declarations.rankOf(subject.name(), sample.fields()) == Rank.MINOR;
  }

  private void reportShifts(Subject subject, Map<Node, List<Sample>> byNode) {
    boolean isStatus = scan.declarations.isStatus(subject.name());
    boolean isGroup = subject.name().equals(SpanNames.CONSUMER_GROUP_STATUS);
    List<Declarations.Key> keys = new ArrayList<>(scan.declarations.keysOf(subject.name()));
    if (isGroup) {
      keys.add(0, ConsumerLag.KEY);
    }
    byNode.forEach(
        (node, samples) -> {
          List<AttributeSeries.Shifted> shifts = new ArrayList<>();
          long[] times = samples.stream().mapToLong(Sample::at).toArray();
          List<SpanFields> fields =
              samples.stream().map(isGroup ? lag::withLag : Sample::fields).toList();
          boolean isElected =
              keys.stream()
                  .filter(it -> isStatus && GroupReport.isLeaderKey(it.name()))
                  .anyMatch(it -> new LeaderChanges(scan, subject.subject(), it, samples).report());
          for (Declarations.Key key : keys) {
            boolean isOfElection =
                GroupReport.isLeaderKey(key.name())
                    || ((isElected || !isStatus) && GroupReport.isElectionKey(key.name()));
            if (!key.isSubject() && !isOfElection && (isStatus || !key.isEnum())) {
              new AttributeSeries(key, times, fields, window)
                  .shift(isStatus)
                  .ifPresent(shifts::add);
            }
          }
          if (shifts.isEmpty()) {
            return;
          }
          shifts.sort(Comparator.comparingInt(AttributeSeries.Shifted::first));
          AttributeSeries.Shifted first = shifts.get(0);
          String text =
              title(subject)
                  + ": "
                  + Words.list(
                      shifts.stream().map(AttributeSeries.Shifted::text).toList(),
                      MAX_ATTRIBUTES,
                      ", ")
                  + (isStatus ? "" : namesOf(keys, samples.get(first.first())));
          List<Object> same =
              List.of(
                  subject,
                  shifts.stream().map(AttributeSeries.Shifted::key).collect(Collectors.toSet()));
          int last = shifts.stream().mapToInt(AttributeSeries.Shifted::last).max().orElseThrow();
          // A batch job's group that starts to run, or a link that comes up, has no problem.
          boolean isBetter =
              first.first() > 0
                  && !isUsual(subject, samples.get(first.first() - 1))
                  && isUsual(subject, samples.get(first.first()));
          add(ChangeType.STATE, same, subject, samples.get(first.first()), text)
              .until(last + 1 < times.length ? Optional.of(times[last + 1]) : Optional.empty())
              .chart(first.chart())
              .rank(!isStatus ? Rank.SIGN : isBetter ? Rank.MINOR : Rank.HARM)
              .weight(shifts.size() / 2.0);
        });
  }
}
