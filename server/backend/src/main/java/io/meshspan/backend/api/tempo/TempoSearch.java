package io.meshspan.backend.api.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.proto.tempo.SearchMetrics;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.traceql.MatchedTrace;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** One search: newest traces first, until the limit or the time limit is reached. */
final class TempoSearch {
  private static final int DEFAULT_LIMIT = 20;

  /** Higher limits are accepted and cut to this one. */
  private static final int MAX_LIMIT = 1_500;

  private static final int MAX_ACCEPTED_LIMIT = 262_144;
  private static final int DEFAULT_SPANS = 3;
  private static final int MAX_SPANS = 100;

  private final Condition condition;
  private final TimeRange range;
  private final int limit;
  private final int spansPerSpanset;
  private int matches;
  private int inspected;
  private boolean outOfTime;
  private boolean lacksShard;

  private TempoSearch(Condition condition, TimeRange range, int limit, int spansPerSpanset) {
    this.condition = condition;
    this.range = range;
    this.limit = limit;
    this.spansPerSpanset = spansPerSpanset;
  }

  static TempoSearch of(QueryParameters parameters) {
    int spans = TempoParameters.number(parameters, "spss", DEFAULT_SPANS, 0, MAX_SPANS);
    int limit = TempoParameters.number(parameters, "limit", DEFAULT_LIMIT, 1, MAX_ACCEPTED_LIMIT);
    return new TempoSearch(
        condition(parameters),
        TempoParameters.range(parameters),
        Math.min(MAX_LIMIT, limit),
        spans == 0 ? DEFAULT_SPANS : spans);
  }

  /**
   * What a trace must match.
   *
   * @param necessary a predicate that at least one span of each matching trace satisfies
   * @param keys accepts the span attributes that the match may read
   */
  private record Condition(
      Function<Trace, Optional<MatchedTrace>> match,
      SpanPredicate necessary,
      Predicate<String> keys) {}

  private static Condition condition(QueryParameters parameters) {
    Optional<String> text = parameters.text("q");
    LogfmtSearch tagsAndDurations = LogfmtSearch.of(parameters);
    if (text.isEmpty()) {
      return new Condition(
          trace -> Optional.of(trace).filter(tagsAndDurations::matches).map(MatchedTrace::whole),
          SpanPredicate.anything(),
          TraceFilter.ALL_KEYS);
    }
    if (parameters.text("tags").isPresent()) {
      throw new InvalidParameterException(
          "invalid request: can't specify tags and q in the same query");
    }
    TraceQl query = QueryParameters.traceQl(text.get());
    return new Condition(
        trace -> Optional.of(trace).filter(tagsAndDurations::matches).flatMap(query::match),
        query.requiredPredicate(),
        RenamedAttributes.withOtherNames(keysIn(text.get())));
  }

  /**
   * TraceQL has no wildcard for keys, so a query spells each one out. Its parts may be quoted, and
   * have escapes.
   */
  private static Predicate<String> keysIn(String query) {
    return query.contains("\\") ? TraceFilter.ALL_KEYS : query.replace("\"", "")::contains;
  }

  /** Receives each match when it is found. */
  interface MatchConsumer {
    void accept(MatchedTrace match) throws IOException;
  }

  void run(QueryService queries, MatchConsumer consumer) throws IOException {
    Deadline deadline = queries.deadline(1);
    try {
      queries.scanOverlapping(
          new TraceFilter(range, condition.necessary(), condition.keys()),
          TraceVisitor.asLongAs(
              () -> hasTime(deadline), trace -> visit(trace, consumer, deadline)));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    lacksShard = queries.warnings().isPartial();
  }

  private Next visit(Trace trace, MatchConsumer consumer, Deadline deadline) {
    inspected++;
    Optional<MatchedTrace> match = condition.match().apply(trace);
    if (match.isPresent()) {
      matches++;
      deadline.pauseDuring(() -> send(match.get(), consumer));
    }
    return matches == limit || !hasTime(deadline) ? Next.STOP : Next.CONTINUE;
  }

  private boolean hasTime(Deadline deadline) {
    outOfTime = deadline.isExpired();
    return !outOfTime;
  }

  private static void send(MatchedTrace match, MatchConsumer consumer) {
    try {
      consumer.accept(match);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int spansPerSpanset() {
    return spansPerSpanset;
  }

  /** The metrics of an unfinished search. */
  SearchMetrics progress() {
    return SearchMetrics.newBuilder().setInspectedTraces(inspected).setTotalJobs(1).build();
  }

  /**
   * The metrics of the response: an incomplete job means that older traces, or a shard, were not
   * searched.
   */
  SearchMetrics metrics() {
    return progress().toBuilder().setCompletedJobs(outOfTime || lacksShard ? 0 : 1).build();
  }

  /** Runs the search, and writes each match when it is found. */
  void write(QueryService queries, JsonGenerator json) throws IOException {
    ProtobufJson writer = TempoJson.writer(json);
    SearchMessages messages = new SearchMessages(spansPerSpanset);
    json.writeStartObject();
    json.writeArrayFieldStart("traces");
    run(queries, match -> writer.write(messages.trace(match)));
    json.writeEndArray();
    json.writeFieldName("metrics");
    writer.write(metrics());
    json.writeEndObject();
  }
}
