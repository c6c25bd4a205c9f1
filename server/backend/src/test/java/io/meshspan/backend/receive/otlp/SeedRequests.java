package io.meshspan.backend.receive.otlp;

import io.meshspan.backend.SentSpans;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Requests that fuzz tests encode. */
public final class SeedRequests {
  private SeedRequests() {}

  /** Small requests that together have every field and every type of value. */
  public static List<ExportTraceServiceRequest> small() {
    Span full = fixed(SentSpans.full()).build();
    List<Span.Builder> spans =
        new ArrayList<>(
            List.of(
                full.toBuilder().clearAttributes().clearEvents().clearLinks(),
                span().addEvents(full.getEvents(0)),
                span().addLinks(full.getLinks(0))));
    full.getAttributesList().forEach(each -> spans.add(span().addAttributes(each)));
    return spans.stream().map(span -> SentSpans.of("s", span)).toList();
  }

  public static Map<String, IntFunction<byte[]>> shapes(
      Function<ExportTraceServiceRequest, byte[]> encoder) {
    Function<Span.Builder, byte[]> one = span -> encoder.apply(SentSpans.of("s", span));
    return Map.of(
        "many spans",
            scale ->
                encoder.apply(
                    SentSpans.of(
                        "s",
                        IntStream.rangeClosed(1, 100 * scale)
                            .mapToObj(id -> SentSpans.span(id, "n"))
                            .toArray(Span.Builder[]::new))),
        "many attributes",
            scale ->
                one.apply(
                    span()
                        .addAllAttributes(
                            IntStream.range(0, 50 * scale)
                                .mapToObj(
                                    i -> SentSpans.entry("k" + i, SentSpans.text("v".repeat(100))))
                                .toList())),
        "many events",
            scale ->
                one.apply(
                    span()
                        .addAllEvents(
                            Collections.nCopies(100 * scale, SentSpans.full().getEvents(0)))),
        "long string", scale -> one.apply(span().setName("é\n".repeat(2_000 * scale))));
  }

  private static Span.Builder span() {
    return fixed(SentSpans.span(8, "n"));
  }

  private static Span.Builder fixed(Span.Builder span) {
    return span.setStartTimeUnixNano(1_000).setEndTimeUnixNano(3_000);
  }
}
