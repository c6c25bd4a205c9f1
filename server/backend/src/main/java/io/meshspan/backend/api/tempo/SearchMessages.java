package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.otlp.OtlpValues;
import io.meshspan.proto.tempo.ServiceStats;
import io.meshspan.proto.tempo.SpanSet;
import io.meshspan.proto.tempo.TraceSearchMetadata;
import io.meshspan.query.search.ServiceCount;
import io.meshspan.query.traceql.MatchedTrace;
import io.meshspan.query.traceql.MatchedTrace.MatchedSpan;
import io.meshspan.query.traceql.MatchedTrace.Spanset;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Converts the traces of one response. */
final class SearchMessages {
  private static final String NO_ROOT = "<root span not yet received>";
  private static final long MAX_UINT32 = 0xFFFF_FFFFL;

  private final int spansPerSpanset;
  private final SingleTypePerKey types = new SingleTypePerKey();

  SearchMessages(int spansPerSpanset) {
    this.spansPerSpanset = spansPerSpanset;
  }

  TraceSearchMetadata trace(MatchedTrace match) {
    boolean hasRoot = match.root().parent().isEmpty();
    long start = match.trace().startEpochNanos();
    long end = match.trace().spans().stream().mapToLong(Span::endEpochNanos).max().orElse(start);
    long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, end - start));
    TraceSearchMetadata.Builder trace =
        TraceSearchMetadata.newBuilder()
            .setTraceID(match.trace().id().hex().replaceFirst("^0+", ""))
            .setRootServiceName(hasRoot ? match.root().service() : NO_ROOT)
            .setRootTraceName(hasRoot ? match.root().name() : "")
            .setStartTimeUnixNano(start)
            .setDurationMs((int) Math.min(millis, MAX_UINT32));
    if (match.spansets().isEmpty()) {
      return trace.build();
    }
    match.spansets().forEach(each -> trace.addSpanSets(spanset(each)));
    trace.setSpanSet(trace.getSpanSets(0));
    for (ServiceCount each : ServiceCount.of(match.trace(), Span::failed)) {
      trace.putServiceStats(
          each.name(),
          ServiceStats.newBuilder()
              .setSpanCount(each.spans())
              .setErrorCount(each.errors())
              .build());
    }
    return trace.build();
  }

  private SpanSet spanset(Spanset from) {
    SpanSet.Builder spanset = SpanSet.newBuilder().setMatched(from.spans().size());
    from.spans().stream().limit(spansPerSpanset).forEach(each -> spanset.addSpans(span(each)));
    return spanset.addAllAttributes(attributes(from.attributes())).build();
  }

  private io.meshspan.proto.tempo.Span span(MatchedSpan from) {
    return io.meshspan.proto.tempo.Span.newBuilder()
        .setSpanID(from.span().spanId().hex())
        .setName(from.includesName() ? from.span().name() : "")
        .setStartTimeUnixNano(from.span().startEpochNanos())
        .setDurationNanos(from.span().durationNanos())
        .addAllAttributes(attributes(from.attributes()))
        .build();
  }

  private List<KeyValue> attributes(List<Attribute> attributes) {
    return OtlpValues.attributes(types.of(attributes));
  }
}
