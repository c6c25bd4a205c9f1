package io.meshspan.backend.api.meshspan;

import static io.meshspan.backend.api.meshspan.ProtocolJson.writeNanos;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.QueryService;
import io.meshspan.query.TraceSummary;
import io.meshspan.query.analysis.CriticalPath;
import io.meshspan.query.analysis.Followers;
import io.meshspan.query.analysis.TraceComparison;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the critical path of a trace, and the comparison of two. */
final class AnalysisJson {
  private AnalysisJson() {}

  /** Writes fields into the current object. */
  static void writeCriticalPath(CriticalPath path, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("criticalPath");
    for (CriticalPath.Section section : path.sections()) {
      json.writeStartObject();
      json.writeStringField("spanId", section.span().spanId().hex());
      Optional<String> follower = Followers.awaitedIn(section.span());
      if (follower.isPresent()) {
        json.writeStringField("follower", follower.get());
      }
      writeNanos("offsetNano", section.start() - section.span().startEpochNanos(), json);
      writeNanos("durationNano", section.end() - section.start(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
    ProtocolJson.writeTexts("beyondQuorum", idsOf(path.beyondQuorum()), json);
    ProtocolJson.writeTexts("outOfSync", idsOf(path.outOfSync()), json);
  }

  static List<String> idsOf(List<Span> spans) {
    return spans.stream().map(span -> span.spanId().hex()).toList();
  }

  static void writeComparison(Trace first, Trace second, QueryService queries, JsonGenerator json)
      throws IOException {
    TraceComparison comparison = TraceComparison.of(first, second);
    Function<Span, String> nodeOf =
        NodeNames.of(
            queries, Stream.concat(first.spans().stream(), second.spans().stream()).toList());
    json.writeStartObject();
    writeTrace("first", first, json);
    writeTrace("second", second, json);
    json.writeArrayFieldStart("rows");
    for (TraceComparison.Row row : comparison.rows()) {
      json.writeStartObject();
      json.writeNumberField("depth", row.depth());
      json.writeStringField("name", row.name());
      json.writeStringField("kind", row.kind().name());
      writeSide("first", row.first(), nodeOf, json);
      writeSide("second", row.second(), nodeOf, json);
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeBooleanField("partial", comparison.isPartial());
    json.writeEndObject();
  }

  private static void writeTrace(String name, Trace trace, JsonGenerator json) throws IOException {
    json.writeObjectFieldStart(name);
    json.writeStringField("traceId", trace.id().hex());
    json.writeStringField("name", TraceSummary.first(trace).name());
    writeNanos("startUnixNano", trace.startEpochNanos(), json);
    writeNanos("durationNano", Math.max(0, trace.endEpochNanos() - trace.startEpochNanos()), json);
    json.writeNumberField("spanCount", trace.spans().size());
    json.writeEndObject();
  }

  private static void writeSide(
      String name, List<Span> spans, Function<Span, String> nodeOf, JsonGenerator json)
      throws IOException {
    Optional<Span> slowest = TraceComparison.slowest(spans);
    if (slowest.isPresent()) {
      json.writeObjectFieldStart(name);
      json.writeNumberField("spanCount", spans.size());
      json.writeNumberField("errorCount", spans.stream().filter(Span::failed).count());
      writeNanos("maxNano", slowest.get().durationNanos(), json);
      json.writeStringField("spanId", slowest.get().spanId().hex());
      json.writeStringField("node", nodeOf.apply(slowest.get()));
      json.writeEndObject();
    }
  }
}
