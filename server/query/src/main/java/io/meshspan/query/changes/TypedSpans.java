package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.group.GroupReport;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The typed spans with one name, with their attributes. Large ones and frequent ones are sampled.
 */
final class TypedSpans {
  /** The spans of all names together. Each takes about 300 bytes. */
  private static final long MAX_SPANS = 60_000;

  /** The list items of one name's spans. Each takes up to 50 bytes. */
  private static final long MAX_ITEMS = 200_000;

  /** Spans that share a trace cannot be thinned out, so sampling ends here. */
  private static final long MAX_ONE_IN = 1L << 30;

  record Sample(
      Node node,
      long at,
      long nanos,
      boolean isFailed,
      TraceId trace,
      SpanFields fields,
      GroupReport report,
      int items) {
    /** Replaces the IDs of the leader and the members. */
    Sample withNames(String leader, UnaryOperator<String> nameOf) {
      AttributeValue name = leader.isEmpty() ? null : new StringValue(leader);
      var members = report.members().stream().map(nameOf).<AttributeValue>map(StringValue::new);
      AttributeValue list = report.members().isEmpty() ? null : new ArrayValue(members.toList());
      SpanFields listed = key -> GroupReport.isMembersKey(key) ? list : fields.get(key);
      SpanFields named = key -> GroupReport.isLeaderKey(key) ? name : listed.get(key);
      return new Sample(node, at, nanos, isFailed, trace, named, report, items);
    }
  }

  private final List<Sample> samples = new ArrayList<>();
  private TraceIdSample sample;
  private long items;

  private TypedSpans(TraceIdSample sample) {
    this.sample = sample;
  }

  /** Takes the number of spans with each name. Rare names leave their share to frequent ones. */
  static Map<String, TypedSpans> read(ChangeScan scan, Map<String, Long> counts) {
    Map<String, TypedSpans> byName = new TreeMap<>();
    long budget = MAX_SPANS;
    for (String name :
        counts.keySet().stream().sorted().sorted(Comparator.comparing(counts::get)).toList()) {
      long share = Math.max(1, budget / (counts.size() - byName.size()));
      TraceIdSample sample = TraceIdSample.within(share, counts.get(name));
      budget -= counts.get(name) / sample.oneIn();
      byName.put(name, new TypedSpans(sample));
    }
    // A remote store sends only the sample. A local one passes over all spans anyway, so once.
    boolean isRemote = scan.queries.isStoreRemote();
    ChangeScan.grouped(
            byName.keySet().stream(), it -> isRemote ? byName.get(it).sample : TraceIdSample.ALL)
        .forEach(
            (sample, names) -> {
              Stream<String> keys =
                  names.stream()
                      .flatMap(it -> scan.declarations.keysOf(it).stream())
                      .map(Declarations.Key::name);
              SpanColumns columns = new SpanColumns(Stream.concat(keys, GroupReport.KEYS.stream()));
              scan.queries.observeSample(
                  columns.projection(scan.window.whole(), scan.named(Set.copyOf(names)::contains)),
                  sample,
                  scan.inTime(span -> byName.get(span.series().name()).add(scan, span, columns)));
            });
    return byName;
  }

  private void add(ChangeScan scan, SpanCursor span, SpanColumns columns) {
    TraceId trace = span.traceId();
    if (!sample.contains(trace) || sample.oneIn() >= MAX_ONE_IN) {
      return;
    }
    SpanFields fields = columns.fieldsOf(span);
    Node node = scan.node(span.series().resource(), span, fields);
    if (node == null || !scan.hasRoom(samples.size(), 2 * (int) MAX_SPANS, "protocol states")) {
      return;
    }
    List<Attribute> copy = new ArrayList<>();
    int size = 0;
    for (Declarations.Key key : scan.declarations.keysOf(span.series().name())) {
      AttributeValue value = fields.get(key.name());
      if (value != null) {
        copy.add(new Attribute(key.name(), value));
        size += value instanceof ArrayValue list ? list.values().size() : 0;
      }
    }
    boolean isFailed = span.series().status() == Status.Code.ERROR;
    samples.add(
        new Sample(
            node,
            span.startEpochNanos(),
            span.durationNanos(),
            isFailed,
            trace,
            SpanFields.of(copy),
            GroupReport.of(span.series().name(), span.series().kind(), fields),
            size));
    // Each sample contains the next, so the result does not depend on the order of the spans.
    for (items += size; items > MAX_ITEMS && sample.oneIn() < MAX_ONE_IN; ) {
      sample = new TraceIdSample(2 * sample.oneIn());
      samples.removeIf(each -> !sample.contains(each.trace()));
      items = samples.stream().mapToLong(Sample::items).sum();
    }
  }

  boolean isSampled() {
    return !sample.isAll();
  }

  /** Oldest first. Stores differ in their order of spans with equal times. */
  Stream<Sample> sorted() {
    return samples.stream()
        .sorted(Comparator.comparingLong(Sample::at).thenComparingLong(it -> it.trace().low()));
  }
}
