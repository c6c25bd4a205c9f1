package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds changes in the attributes of typed spans, such as a new leader or a commit index that stops
 * growing, and typed spans that the baseline lacks. It knows only what the registry declares.
 */
final class StateChanges {
  /** The spans that are read with all attributes. Frequent ones are sampled to stay below it. */
  private static final long MAX_SPANS = 60_000;

  /** A span is new if it has this many times its usual rate, and was rare. */
  private static final int NEW_FACTOR = 2;

  private static final int MAX_RARE = 2;
  private static final int MAX_ATTRIBUTES = 6;

  /** The attributes of a status in which healthy nodes agree. */
  private static final Pattern SHARED = Pattern.compile(".*\\.(version|leader\\.id)");

  private record Subject(MeshId mesh, String name, String subject) {}

  private record Sample(
      Node node, long at, long nanos, boolean isFailed, TraceId trace, SpanFields fields) {}

  private final ChangeScan scan;
  private final Window window;
  private final Map<Subject, List<Sample>> subjects = new LinkedHashMap<>();
  private final Set<String> sampled = new HashSet<>();
  private final ConsumerLag lag = new ConsumerLag();
  private int size;

  private StateChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
  }

  /** Takes the number of spans with each name. */
  static void report(ChangeScan scan, Map<String, Long> counts) {
    StateChanges changes = new StateChanges(scan);
    Map<TraceIdSample, Set<String>> samples = new HashMap<>();
    long budget = MAX_SPANS;
    int left = counts.size();
    for (Map.Entry<String, Long> each :
        counts.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      TraceIdSample sample = TraceIdSample.within(Math.max(1, budget / left--), each.getValue());
      budget -= each.getValue() / sample.oneIn();
      samples.computeIfAbsent(sample, any -> new HashSet<>()).add(each.getKey());
    }
    samples.forEach(changes::read);
    changes.subjects.forEach(
        (subject, all) -> {
          int known = scan.facts.size();
          // Stores differ in their order of spans with equal times.
          all.sort(Comparator.comparingLong(Sample::at).thenComparing(it -> it.trace().hex()));
          changes.reportNew(subject, all);
          changes.reportShifts(subject, all);
          scan.observed(Source.STATES, scan.facts.size() == known ? 1 : 0);
        });
  }

  private void read(TraceIdSample sample, Set<String> names) {
    Declarations declared = scan.declarations;
    SpanColumns columns =
        new SpanColumns(
            names.stream()
                .sorted()
                .flatMap(it -> declared.keysOf(it).stream())
                .map(Declarations.Key::name));
    scan.queries.observeSample(
        columns.projection(window.whole(), scan.named(names::contains)),
        sample,
        scan.inTime(
            span -> {
              SpanFields fields = columns.fieldsOf(span);
              SeriesKey series = span.series();
              long at = span.startEpochNanos();
              Node node = scan.node(series.resource(), fields.text(ProcessIdentity.NODE_ID), at);
              if (node != null && scan.hasRoom(size++, 2 * (int) MAX_SPANS, "protocol states")) {
                if (series.name().equals(SpanNames.CONSUMER_GROUP_LOG_STATUS)) {
                  lag.addEnds(node.mesh, at, fields);
                }
                subjects
                    .computeIfAbsent(
                        new Subject(
                            node.mesh, series.name(), declared.subjectOf(series.name(), fields)),
                        any -> new ArrayList<>())
                    .add(
                        new Sample(
                            node,
                            at,
                            span.durationNanos(),
                            series.status() == Status.Code.ERROR,
                            span.traceId(),
                            declared.copyOf(series.name(), fields)));
              }
            }));
    if (!sample.isAll()) {
      sampled.addAll(names);
    }
  }

  /** Spans with another outcome, state or role count as other spans. */
  private void reportNew(Subject subject, List<Sample> all) {
    boolean isStatus = scan.declarations.isStatus(subject.name());
    List<Declarations.Key> enums =
        scan.declarations.keysOf(subject.name()).stream()
            .filter(it -> it.isEnum() && !isStatus)
            .toList();
    Map<List<String>, List<Sample>> variants = new LinkedHashMap<>();
    for (Sample each : all) {
      if (!each.isFailed() || isStatus) {
        variants
            .computeIfAbsent(
                enums.stream().map(key -> each.fields().text(key.name())).toList(),
                any -> new ArrayList<>())
            .add(each);
      }
    }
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
          // A sample lacks many of the subjects that it has rarely.
          int minCount = sampled.contains(subject.name()) ? Shift.MIN_NEW_SPANS : 1;
          if (now.size() >= minCount
              && before <= (isStatus ? 0 : MAX_RARE)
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
        scan.add(ChangeType.NEW, List.of(subject, variant), each.node(), each.at(), text)
            .until(window.until(now.get(now.size() - 1).at(), window.step))
            .chart(() -> window.rateChart("spans", counts))
            .example(each.trace(), "");
      }
    }
  }

  private static String title(Subject subject) {
    return CodeNames.line(subject.name() + " " + subject.subject(), 160);
  }

  /** Compares the nodes' last reports, unless one of them is old, or has just changed. */
  private void reportDissent(
      Subject subject, Declarations.Key key, Map<Node, List<Sample>> byNode) {
    Map<String, List<Sample>> byValue = new TreeMap<>();
    for (List<Sample> samples : byNode.values()) {
      Sample last = samples.get(samples.size() - 1);
      AttributeValue value = last.fields().get(key.name());
      boolean isSteady =
          samples.stream()
              .filter(it -> it.at() > last.at() - Window.MIN_DATA)
              .allMatch(it -> Objects.equals(value, it.fields().get(key.name())));
      if (value != null && isSteady && last.at() > window.end - Window.MIN_DATA) {
        byValue.computeIfAbsent(Words.value(value), any -> new ArrayList<>()).add(last);
      }
    }
    byValue.entrySet().stream()
        .max(Comparator.comparingInt(it -> it.getValue().size()))
        .ifPresent(
            usual ->
                byValue.forEach(
                    (value, samples) -> {
                      String text =
                          "%s: %s is %s, but %s on %s peers"
                              .formatted(
                                  title(subject),
                                  key.label(),
                                  value,
                                  usual.getKey(),
                                  usual.getValue().size());
                      if (!value.equals(usual.getKey())) {
                        samples.forEach(
                            it ->
                                scan.add(ChangeType.DIFFERS, text, it.node(), Fact.STANDING, text)
                                    .example(it.trace(), ""));
                      }
                    }));
  }

  private void reportShifts(Subject subject, List<Sample> all) {
    boolean isStatus = scan.declarations.isStatus(subject.name());
    Map<Node, List<Sample>> byNode =
        all.stream()
            .collect(Collectors.groupingBy(Sample::node, LinkedHashMap::new, Collectors.toList()));
    boolean isGroup = subject.name().equals(SpanNames.CONSUMER_GROUP_STATUS);
    List<Declarations.Key> keys = new ArrayList<>(scan.declarations.keysOf(subject.name()));
    if (isGroup) {
      keys.add(0, ConsumerLag.KEY);
    }
    keys.stream()
        .filter(it -> isStatus && SHARED.matcher(it.name()).matches())
        .forEach(it -> reportDissent(subject, it, byNode));
    byNode.forEach(
        (node, samples) -> {
          List<AttributeSeries.Shifted> shifts = new ArrayList<>();
          long[] times = samples.stream().mapToLong(Sample::at).toArray();
          List<SpanFields> fields =
              samples.stream()
                  .map(it -> isGroup ? lag.withLag(node.mesh, it.at(), it.fields()) : it.fields())
                  .toList();
          for (Declarations.Key key : keys) {
            if (!key.isSubject() && (isStatus || !key.isEnum())) {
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
                      ", ");
          List<Object> same =
              List.of(
                  subject,
                  shifts.stream().map(AttributeSeries.Shifted::key).collect(Collectors.toSet()));
          int last = shifts.stream().mapToInt(AttributeSeries.Shifted::last).max().orElseThrow();
          scan.add(ChangeType.STATE, same, node, times[first.first()], text)
              .until(last + 1 < times.length ? Optional.of(times[last + 1]) : Optional.empty())
              .chart(first.chart())
              .example(samples.get(first.first()).trace(), "");
        });
  }
}
