package io.meshspan.store.clickhouse;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the rows that {@link SpanEncoder} writes, from one server. Not thread-safe. */
final class SpanDecoder {
  /** The columns that {@link #fullRow} reads. */
  static final String ALL_COLUMNS =
      "trace_high, trace_low, span_id, parent_id, start, nanos, source, name, kind, status, keys, types, texts, links, rest, batch";

  private static final int MAX_KEYS = 10_000;
  private static final TraceId NO_TRACE = new TraceId(0, 1);
  private static final SpanId NO_SPAN = new SpanId(1);

  private final Catalog catalog;
  private final ClickHouseServer server;
  private final Map<Long, SpanSource> sources = new HashMap<>();
  private final Map<String, Optional<AttributeKey>> attributeKeys = new HashMap<>();
  private final List<String> keys = new ArrayList<>();

  /**
   * A span as it was received.
   *
   * @param batch the time of its insert, in nanoseconds since 1970
   * @param position the position of a fragment in its request
   */
  record Row(Span span, long batch, long position) {
    static final Comparator<Row> BY_ARRIVAL =
        Comparator.comparingLong(Row::batch).thenComparingLong(Row::position);
  }

  /** The string fields and attributes of an event or link; the rest follows in later columns. */
  private record EventOrLink(String text, List<Attribute> attributes) {}

  private static final class FieldValues {
    final List<Attribute> attributes = new ArrayList<>();
    final List<EventOrLink> events = new ArrayList<>(0);
    final List<EventOrLink> links = new ArrayList<>(0);
    String statusMessage = "";
    String traceState = "";
  }

  SpanDecoder(Catalog catalog, ClickHouseServer server) {
    this.catalog = catalog;
    this.server = server;
  }

  Row fullRow(RowBinaryReader row) throws IOException {
    FixedColumns fixed = new FixedColumns(row);
    FieldValues texts = texts(row);
    long[] linked = row.int64s();
    ByteReader rest = new ByteReader(ByteBuffer.wrap(row.bytes()));
    Optional<SpanFragment> fragment = SpanFragment.ofCode(rest.int8(), List.of());
    long position = fragment.isPresent() ? rest.varint() : 0;
    SpanBuilder span =
        fixed
            .toSpan(texts)
            .fragment(fragment)
            .flags((int) rest.zigzag())
            .times(fixed.start, fixed.start + fixed.nanos + rest.zigzag())
            .dropped(new Dropped((int) rest.zigzag(), (int) rest.zigzag(), (int) rest.zigzag()));
    List<Event> events = new ArrayList<>(texts.events.size());
    for (EventOrLink each : texts.events) {
      events.add(
          new Event(
              each.text(), fixed.start + rest.zigzag(), each.attributes(), (int) rest.zigzag()));
    }
    List<Link> links = new ArrayList<>(linked.length);
    for (int i = 0; i < linked.length; i++) {
      EventOrLink each = texts.links.get(i);
      links.add(
          new Link(
              new TraceId(rest.int64(), linked[i]),
              new SpanId(rest.int64()),
              each.text(),
              each.attributes(),
              (int) rest.zigzag()));
    }
    return new Row(span.events(events).links(links).build(), row.int64(), position);
  }

  /**
   * Reads the columns of {@link #ALL_COLUMNS} up to {@code texts}, with arrays that are filtered to
   * some keys. The result is only good for testing predicates on those keys.
   */
  Span partial(RowBinaryReader row) throws IOException {
    FixedColumns fixed = new FixedColumns(row);
    FieldValues texts = texts(row);
    SpanBuilder span = fixed.toSpan(texts).times(fixed.start, fixed.start + fixed.nanos);
    if (!texts.events.isEmpty() || !texts.links.isEmpty()) {
      span.events(
              texts.events.stream()
                  .map(each -> new Event(each.text(), 0, each.attributes(), 0))
                  .toList())
          .links(
              texts.links.stream()
                  .map(each -> new Link(NO_TRACE, NO_SPAN, "", each.attributes(), 0))
                  .toList());
    }
    return span.build();
  }

  ClickHouseServer server() {
    return server;
  }

  SpanSource source(long id) {
    return sources.computeIfAbsent(id, any -> catalog.source(id, server));
  }

  private final class FixedColumns {
    final TraceId trace;
    final SpanId id;
    final long parent;
    final long start;
    final long nanos;
    final SpanSource source;
    final String name;
    final SpanKind kind;
    final Status.Code status;

    FixedColumns(RowBinaryReader row) throws IOException {
      trace = new TraceId(row.int64(), row.int64());
      id = new SpanId(row.int64());
      parent = row.int64();
      start = row.int64();
      nanos = row.int64();
      source = source(row.int64());
      name = row.sharedString();
      kind = EnumCodes.KINDS.get(row.int8());
      status = EnumCodes.STATUSES.get(row.int8());
    }

    SpanBuilder toSpan(FieldValues texts) {
      return Span.builder(trace, id, name)
          .parent(parent == 0 ? Optional.empty() : Optional.of(new SpanId(parent)))
          .kind(kind)
          .status(new Status(status, texts.statusMessage))
          .traceState(texts.traceState)
          .attributes(texts.attributes)
          .resource(source.resource())
          .scope(source.scope());
    }
  }

  private FieldValues texts(RowBinaryReader row) throws IOException {
    keys.clear();
    for (int left = row.length(); left > 0; left--) {
      keys.add(row.sharedString());
    }
    byte[] types = row.bytes();
    FieldValues texts = new FieldValues();
    for (int i = 0, count = row.length(); i < count; i++) {
      String text = row.sharedString();
      switch (keys.get(i)) {
        case FieldColumns.STATUS_MESSAGE -> texts.statusMessage = text;
        case FieldColumns.TRACE_STATE -> texts.traceState = text;
        case FieldColumns.EVENT_NAME -> texts.events.add(new EventOrLink(text, new ArrayList<>()));
        case FieldColumns.LINK_STATE -> texts.links.add(new EventOrLink(text, new ArrayList<>()));
        default -> {
          if (types[i] != FieldColumns.ELEMENT) {
            add(keys.get(i), FieldColumns.valueOf(types[i], text), texts);
          }
        }
      }
    }
    return texts;
  }

  private void add(String field, AttributeValue value, FieldValues to) {
    if (attributeKeys.size() == MAX_KEYS) {
      attributeKeys.clear();
    }
    AttributeKey key =
        attributeKeys.computeIfAbsent(field, FieldColumns::attributeOf).orElseThrow();
    Attribute attribute = new Attribute(key.key(), value);
    if (key.place() == Place.SPAN) {
      to.attributes.add(attribute);
      return;
    }
    List<EventOrLink> parts = key.place() == Place.EVENT ? to.events : to.links;
    if (parts.isEmpty()) { // in a partial row
      parts.add(new EventOrLink("", new ArrayList<>()));
    }
    parts.get(parts.size() - 1).attributes().add(attribute);
  }
}
