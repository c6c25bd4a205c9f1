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
final class SpanRows {
  /** The columns that {@link #whole} reads. */
  static final String WHOLE =
      "trace_high, trace_low, span_id, parent_id, start, nanos, source, name, kind, status, keys, types, texts, links, rest, batch";

  private static final int MAX_KEYS = 10_000;
  private static final TraceId NO_TRACE = new TraceId(0, 1);
  private static final SpanId NO_SPAN = new SpanId(1);

  private final Catalog catalog;
  private final Server server;
  private final Map<Long, Source> sources = new HashMap<>();
  private final Map<String, Optional<AttributeKey>> attributeKeys = new HashMap<>();
  private final List<String> keys = new ArrayList<>();

  /**
   * A span as it was received.
   *
   * @param batch the time of its insert, in nanoseconds since 1970
   * @param position of a fragment in its request
   */
  record Row(Span span, long batch, long position) {
    static final Comparator<Row> BY_ARRIVAL =
        Comparator.comparingLong(Row::batch).thenComparingLong(Row::position);
  }

  /** An event or link before its numbers are read. */
  private record Part(String text, List<Attribute> attributes) {}

  private static final class Texts {
    final List<Attribute> attributes = new ArrayList<>();
    final List<Part> events = new ArrayList<>(0);
    final List<Part> links = new ArrayList<>(0);
    String statusMessage = "";
    String traceState = "";
  }

  SpanRows(Catalog catalog, Server server) {
    this.catalog = catalog;
    this.server = server;
  }

  Row whole(RowReader row) throws IOException {
    Head head = new Head(row);
    Texts texts = texts(row);
    long[] linked = row.int64s();
    ByteReader rest = new ByteReader(ByteBuffer.wrap(row.bytes()));
    Optional<SpanFragment> fragment = SpanFragment.ofCode(rest.int8(), List.of());
    long position = fragment.isPresent() ? rest.varint() : 0;
    SpanBuilder span =
        head.toSpan(texts)
            .fragment(fragment)
            .flags((int) rest.zigzag())
            .times(head.start, head.start + head.nanos + rest.zigzag())
            .dropped(new Dropped((int) rest.zigzag(), (int) rest.zigzag(), (int) rest.zigzag()));
    List<Event> events = new ArrayList<>(texts.events.size());
    for (Part each : texts.events) {
      events.add(
          new Event(
              each.text(), head.start + rest.zigzag(), each.attributes(), (int) rest.zigzag()));
    }
    List<Link> links = new ArrayList<>(linked.length);
    for (int i = 0; i < linked.length; i++) {
      Part each = texts.links.get(i);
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
   * Reads the columns of {@link #WHOLE} up to {@code texts}, where the arrays have only some keys.
   * The span serves to test predicates on those keys.
   */
  Span partial(RowReader row) throws IOException {
    Head head = new Head(row);
    Texts texts = texts(row);
    SpanBuilder span = head.toSpan(texts).times(head.start, head.start + head.nanos);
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

  Server server() {
    return server;
  }

  Source source(long id) {
    return sources.computeIfAbsent(id, any -> catalog.source(id, server));
  }

  private final class Head {
    final TraceId trace;
    final SpanId id;
    final long parent;
    final long start;
    final long nanos;
    final Source source;
    final String name;
    final SpanKind kind;
    final Status.Code status;

    Head(RowReader row) throws IOException {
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

    SpanBuilder toSpan(Texts texts) {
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

  private Texts texts(RowReader row) throws IOException {
    keys.clear();
    for (int left = row.length(); left > 0; left--) {
      keys.add(row.sharedString());
    }
    byte[] types = row.bytes();
    Texts texts = new Texts();
    for (int i = 0, count = row.length(); i < count; i++) {
      String text = row.sharedString();
      switch (keys.get(i)) {
        case Fields.STATUS_MESSAGE -> texts.statusMessage = text;
        case Fields.TRACE_STATE -> texts.traceState = text;
        case Fields.EVENT_NAME -> texts.events.add(new Part(text, new ArrayList<>()));
        case Fields.LINK_STATE -> texts.links.add(new Part(text, new ArrayList<>()));
        default -> {
          if (types[i] != Fields.ELEMENT) {
            add(keys.get(i), Fields.valueOf(types[i], text), texts);
          }
        }
      }
    }
    return texts;
  }

  private void add(String field, AttributeValue value, Texts to) {
    if (attributeKeys.size() == MAX_KEYS) {
      attributeKeys.clear();
    }
    AttributeKey key = attributeKeys.computeIfAbsent(field, Fields::attributeOf).orElseThrow();
    Attribute attribute = new Attribute(key.key(), value);
    if (key.place() == Place.SPAN) {
      to.attributes.add(attribute);
      return;
    }
    List<Part> parts = key.place() == Place.EVENT ? to.events : to.links;
    if (parts.isEmpty()) { // in a partial row
      parts.add(new Part("", new ArrayList<>()));
    }
    parts.get(parts.size() - 1).attributes().add(attribute);
  }
}
