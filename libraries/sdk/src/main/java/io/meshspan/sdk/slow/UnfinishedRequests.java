package io.meshspan.sdk.slow;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.data.EventData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports requests that do not end, since their own spans are never exported. Not thread-safe. */
final class UnfinishedRequests {
  /** Most clients have given up by then. Further reports follow whenever the age has doubled. */
  private static final long FIRST_REPORT = TimeUnit.SECONDS.toNanos(10);

  /** A deadlock can hold thousands of requests, which must not fill the export queue at once. */
  private static final int MAX_PER_ROUND = 4;

  private final Supplier<OpenTelemetry> destination;
  private Tracer tracer; // null until the first report

  UnfinishedRequests(Supplier<OpenTelemetry> destination) {
    this.destination = destination;
  }

  void report(Map<String, SlowSpan> spans) {
    int reports = 0;
    for (SlowSpan root : spans.values()) {
      if (root.age >= Math.max(FIRST_REPORT, 2 * root.profile.reportedAt)
          && parentOf(root, spans) == null
          && reports++ < MAX_PER_ROUND) {
        root.profile.reportedAt = root.age;
        List<SlowSpan> parts =
            spans.values().stream().filter(each -> isWithin(each, root, spans)).toList();
        // Other spans without a thread are long by design, such as a subscription.
        if (root.span.getKind() == SpanKind.SERVER
            || parts.stream().anyMatch(each -> each.profile.hasHadThread())) {
          send(root, parts);
        }
      }
    }
  }

  private static SlowSpan parentOf(SlowSpan span, Map<String, SlowSpan> spans) {
    SpanContext parent = span.span.getParentSpanContext();
    return parent.isRemote() ? null : spans.get(parent.getSpanId());
  }

  private static boolean isWithin(SlowSpan span, SlowSpan root, Map<String, SlowSpan> spans) {
    SlowSpan each = span;
    for (int depth = 0; each != null && each != root && depth < spans.size(); depth++) {
      each = parentOf(each, spans);
    }
    return each == root;
  }

  private void send(SlowSpan root, List<SlowSpan> parts) {
    if (tracer == null) {
      tracer = destination.get().getTracer("io.meshspan.sdk");
    }
    AttributesBuilder attributes =
        Attributes.builder()
            .put("runtime.span.name", root.span.getName())
            .put("runtime.span.age", Activity.seconds(root.age));
    long now = root.span.toSpanData().getStartEpochNanos() + root.age;
    List<EventData> events = new ArrayList<>();
    for (SlowSpan each : parts) {
      AttributesBuilder usage = each == root ? attributes : Attributes.builder();
      each.profile.addTo(usage, events, SpanProfile.MAX_EVENTS, now - each.age, each.age);
    }
    Span report =
        tracer
            .spanBuilder("runtime.open_span")
            .setParent(Context.root().with(Span.wrap(root.span.getSpanContext())))
            .setAllAttributes(attributes.build())
            .setStartTimestamp(now, TimeUnit.NANOSECONDS)
            .startSpan();
    events.sort(Comparator.comparingLong(EventData::getEpochNanos));
    for (EventData each :
        events.subList(Math.max(0, events.size() - SpanProfile.MAX_EVENTS), events.size())) {
      report.addEvent(
          each.getName(), each.getAttributes(), each.getEpochNanos(), TimeUnit.NANOSECONDS);
    }
    report.end(now, TimeUnit.NANOSECONDS);
  }
}
