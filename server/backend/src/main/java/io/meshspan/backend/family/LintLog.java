package io.meshspan.backend.family;

import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Checks spans, and counts their violations by sender. Bounded and thread-safe. */
final class LintLog {
  private static final int MAX_SENDERS = 200;

  private static final int MAX_PER_SENDER = 50;

  /** A sender with IDs in its span names must not hide its other mistakes. */
  static final int MAX_UNDECLARED = MAX_PER_SENDER / 2;

  /** Senders choose the names, so their length must not decide how much memory this takes. */
  private static final int MAX_TEXT = 300;

  private static final String WRONG_UNIT =
      "spans are dated 1970; write their times in nanoseconds (Zipkin and Jaeger: microseconds)";

  private final Families families;
  private final boolean allowsUndeclared;
  private final LongAdder checked = new LongAdder();
  private final LongAdder others = new LongAdder();
  private final Map<Sender, Map<Key, Count>> bySender = new HashMap<>();
  private long overflowedAt = Long.MIN_VALUE;

  private record Sender(String service, String node) {
    static Sender of(Resource resource) {
      String node =
          resource
              .text(ProcessIdentity.NODE_ID)
              .or(() -> resource.text("k8s.pod.name"))
              .or(() -> resource.text("service.instance.id"))
              .or(() -> resource.text("host.name"))
              .orElse("");
      return new Sender(shortened(resource.service()), shortened(node));
    }
  }

  private record Key(String span, Violation.Type type, String name) {}

  private static final class Count {
    long spans;
    long lastSeen;
    String message;
    TraceId trace;
    SpanId span;
  }

  LintLog(Families families, boolean allowsUndeclared) {
    this.allowsUndeclared = allowsUndeclared;
    this.families = families;
  }

  void check(Span span, long now) {
    boolean isKnown = families.check(span, violation -> add(span, violation, 1, now));
    (isKnown ? checked : others).increment();
    if (span.endEpochNanos() < span.startEpochNanos()) {
      add(
          span,
          new Violation(Violation.Type.CLOCK, "end", () -> "spans end before they start"),
          1,
          now);
    }
    if (hasWrongUnit(span.startEpochNanos())) {
      add(span, new Violation(Violation.Type.CLOCK, "unit", () -> WRONG_UNIT), 1, now);
    }
  }

  /** A time in seconds, milliseconds or microseconds falls into 1970 if read as nanoseconds. */
  static boolean hasWrongUnit(long epochNanos) {
    return epochNanos < 365 * Times.DAY;
  }

  /** Reports the clock of a span's sender, which has dated this number of spans. */
  void addClock(Span example, long spans, String message, long now) {
    add(example, new Violation(Violation.Type.CLOCK, "", () -> message), spans, now);
  }

  private synchronized void add(Span span, Violation violation, long spans, long now) {
    boolean isUndeclared = violation.type() == Violation.Type.UNDECLARED_NAME;
    if (isUndeclared && allowsUndeclared) {
      return;
    }
    int limit = isUndeclared ? MAX_UNDECLARED : MAX_PER_SENDER;
    Map<Key, Count> ofSender =
        bySender.computeIfAbsent(
            Sender.of(span.resource()),
            any -> bySender.size() < MAX_SENDERS ? new HashMap<>() : null);
    Key key =
        new Key(
            violation.type() == Violation.Type.CLOCK ? "" : shortened(span.name()),
            violation.type(),
            shortened(violation.name()));
    if (ofSender == null || (ofSender.size() >= limit && !ofSender.containsKey(key))) {
      overflowedAt = now;
      return;
    }
    Count count = ofSender.computeIfAbsent(key, any -> new Count());
    if (count.spans == 0 || count.lastSeen != now) { // once for each batch
      count.message = shortened(violation.message().get());
      count.trace = span.traceId();
      count.span = span.spanId();
      count.lastSeen = now;
    }
    count.spans += spans;
  }

  /** Forgets the problems that were last seen before this time. */
  synchronized void expire(long before) {
    bySender.values().forEach(counts -> counts.values().removeIf(each -> each.lastSeen < before));
    bySender.values().removeIf(Map::isEmpty);
    overflowedAt = overflowedAt < before ? Long.MIN_VALUE : overflowedAt;
  }

  synchronized LintReport report() {
    List<LintReport.Problem> problems = new ArrayList<>();
    for (var sender : bySender.entrySet()) {
      sender
          .getValue()
          .forEach(
              (key, count) ->
                  problems.add(
                      new LintReport.Problem(
                          sender.getKey().service(),
                          sender.getKey().node(),
                          key.span(),
                          key.type().label(),
                          count.message,
                          count.spans,
                          count.trace.toString(),
                          count.span.toString(),
                          count.lastSeen)));
    }
    problems.sort(
        Comparator.comparing(LintReport.Problem::service)
            .thenComparing(LintReport.Problem::node)
            .thenComparing(LintReport.Problem::span)
            .thenComparing(LintReport.Problem::message));
    return new LintReport(checked.sum(), others.sum(), problems, overflowedAt != Long.MIN_VALUE);
  }

  private static String shortened(String text) {
    return Texts.shortened(text, MAX_TEXT);
  }
}
