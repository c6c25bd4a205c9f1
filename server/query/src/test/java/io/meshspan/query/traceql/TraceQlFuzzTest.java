package io.meshspan.query.traceql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Parses and evaluates a query: for metrics after "#", an incomplete one after "?". */
final class TraceQlFuzzTest extends FuzzTarget {
  private static final TimeGrid GRID = new TimeGrid(1_000_000_000, 2_000_000_000, 1_000_000_000);
  private static final SeriesLimits LIMITS = new SeriesLimits(10, 2);
  private static final TraceId ID = new TraceId(0, 1);
  private static final Trace TRACE =
      new Trace(
          ID,
          List.of(
              Span.builder(ID, new SpanId(1), "a")
                  .times(1_500_000_000, 1_600_000_000)
                  .attributes(List.of(Attribute.of("a", 1)))
                  .build()));

  TraceQlFuzzTest() {
    super(Mutator.Syntax.TEXT, TraceQlException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    String query = new String(input, UTF_8);
    if (query.startsWith("?")) {
      TraceQl.parseIncomplete(query.substring(1)).match(TRACE);
    } else if (query.startsWith("#")) {
      MetricsEvaluator evaluator = MetricsQuery.parse(query.substring(1)).over(GRID, LIMITS);
      evaluator.visit(TRACE);
      evaluator.result();
    } else {
      TraceQl parsed = TraceQl.parse(query);
      parsed.requiredPredicate();
      parsed.match(TRACE);
    }
    return true;
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        "{.a=1&&name!=\"b\\n\"||!(duration>1.5ms)}",
        "{-span.a*2^3%4<=1e3}>>{kind=server}",
        "{name=~`(?i)(a|[b-c]\\d){1,3}.*`}",
        "({status=error}||{.b!=nil})|by(.a)|count()>-1",
        "{}|avg(duration)/2<1h2m|select(.\"a b\",name)",
        "{trace:id=\"1\"}|coalesce()/*c*/with(a=true)",
        "#{}|rate()by(name)|topk(2)>0",
        "#{}|quantile_over_time(duration,.5,1)",
        "#({}|sum_over_time(.a))/({}|rate())*2",
        "#{}|compare({.a=1},2,1,9)",
        "?{.a=1&&resource.b=}");
  }

  @Override
  protected String dictionary() {
    return """
        && || !~ =~ >= << !>> &> &~ ~ + // minInt maxInt 5w ok false event. link. parent.
        instrumentation:name event:name event:timeSinceStart link:spanID span:id span:parentID
        rootName rootServiceName traceDuration statusMessage nestedSetLeft span:childCount
        min max sum bottomk exemplars histogram_over_time avg_over_time min_over_time
        {1000} {0} \\Q \\E \\pL [:alpha:] (?s) (?: ?
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many conditions",
        repeated("{true", "&&.k@=1", 4, "}"),
        "many stages",
        repeated("{}", "|count()>0", 3, ""),
        "long string",
        repeated("{name=\"", "x", 600, "\"}"),
        "long duration",
        repeated("{duration>", "1", 30, "x}"),
        "long regex literal",
        repeated("{name=~\"", "a", 90, "\"}"),
        "long regex",
        repeated("{name=~\"", "a@|", 10, "b\"}"),
        "long regex class",
        repeated("{name=~\"[", "a-c", 9, "]\"}"),
        "incomplete query",
        repeated("?{", ".k@=&&", 40, "}"),
        "parentheses",
        scale -> utf8("(".repeat(scale) + "{}" + ")".repeat(scale)));
  }
}
