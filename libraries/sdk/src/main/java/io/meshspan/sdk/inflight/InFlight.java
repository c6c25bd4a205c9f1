package io.meshspan.sdk.inflight;

import static io.meshspan.sdk.export.HealthJson.text;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The open spans at one moment, and the leaks since the start.
 *
 * @param open the number of open spans; may be too low above 10,000
 * @param spans details of the oldest ones, oldest first
 * @param leaks spans and scopes that were never ended
 */
public record InFlight(long open, List<OpenSpan> spans, List<Leak> leaks) {
  /** Copies the lists. */
  public InFlight {
    spans = List.copyOf(spans);
    leaks = List.copyOf(leaks);
  }

  /** As JSON, with ages in milliseconds. */
  public String toJson() {
    return String.format(
        "{\"open\":%s,\"spans\":[%s],\"leaks\":[%s]}",
        open,
        spans.stream().map(InFlight::json).collect(Collectors.joining(",")),
        leaks.stream().map(InFlight::json).collect(Collectors.joining(",")));
  }

  private static String json(OpenSpan span) {
    return String.format(
        "{\"name\":%s,\"service\":%s,\"traceId\":%s,\"spanId\":%s,\"ageMillis\":%s,\"thread\":%s}",
        text(span.name()),
        text(span.service()),
        text(span.traceId()),
        text(span.spanId()),
        span.age().toMillis(),
        text(span.thread()));
  }

  private static String json(Leak leak) {
    return String.format(
        "{\"kind\":%s,\"name\":%s,\"times\":%s,\"thread\":%s,\"startedAt\":%s}",
        text(leak.kind().key()),
        text(leak.spanName()),
        leak.times(),
        text(leak.thread()),
        text(leak.startedAt()));
  }
}
