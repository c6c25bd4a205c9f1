package io.meshspan.bench.backend;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * A query for spans of the load.
 *
 * @param name its name in the results
 * @param template its URL with placeholders for a trace id, the last minute, and what {@link
 *     #about} fills in
 */
record BenchQuery(String name, String template) {
  static final String TRACE_BY_ID = "trace by id";

  boolean isTraceQl() {
    return name.endsWith("(TraceQL)");
  }

  String url(String traceId, Instant now) {
    return template
        .replace("{traceId}", traceId)
        .replace("{start}", Long.toString(now.getEpochSecond() - 60))
        .replace("{end}", Long.toString(now.getEpochSecond() + 5));
  }

  /** Returns this query for the spans of a workload. */
  BenchQuery about(Workload spans) {
    return new BenchQuery(
        name,
        template
            .replace("{service}", spans.service)
            .replace("{ofService}", encoded("{resource.service.name=\"" + spans.service + "\"}"))
            .replace("{frequentTags}", encoded(spans.frequent.json()))
            .replace("{frequent}", encoded(spans.frequent.traceQl()))
            .replace("{rareTags}", encoded(spans.rare.json()))
            .replace("{rare}", encoded(spans.rare.traceQl()))
            .replace("{structure}", encoded(spans.structure)));
  }

  /** Returns queries to Jaeger's API. */
  static List<BenchQuery> jaeger(String base) {
    String search =
        base + "/api/traces?limit=20&service={service}&start={start}000000&end={end}000000&tags=";
    return List.of(
        new BenchQuery(TRACE_BY_ID, base + "/api/traces/{traceId}"),
        new BenchQuery("traces of a service (Jaeger's API)", search + encoded("{}")),
        new BenchQuery("by a frequent tag (Jaeger's API)", search + "{frequentTags}"),
        new BenchQuery("by a rare tag (Jaeger's API)", search + "{rareTags}"),
        new BenchQuery("failed spans (Jaeger's API)", search + encoded("{\"error\":\"true\"}")));
  }

  /** Returns TraceQL queries to Tempo's API. */
  static List<BenchQuery> traceQl(String base) {
    String search = base + "/api/search?limit=20&start={start}&end={end}&q=";
    return List.of(
        new BenchQuery("traces of a service (TraceQL)", search + "{ofService}"),
        new BenchQuery("by a frequent tag (TraceQL)", search + "{frequent}"),
        new BenchQuery("by a rare tag (TraceQL)", search + "{rare}"),
        new BenchQuery("failed spans (TraceQL)", search + encoded("{status=error}")),
        new BenchQuery("one span below another (TraceQL)", search + "{structure}"));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
