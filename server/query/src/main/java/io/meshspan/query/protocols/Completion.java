package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.traceql.TagField;
import io.meshspan.query.traceql.TagValueSearch;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The names and values that a TraceQL query can use, from stored spans. */
public final class Completion {
  /** A result of this size may be incomplete. */
  public static final int LIMIT = 500;

  private static final Duration TIME = Duration.ofMillis(200);

  /** So few spans are read in full, also by a backend that is busy or has just started. */
  private static final long FEW_SPANS = 20_000;

  private static final Duration TIME_FOR_FEW = Duration.ofSeconds(10);

  private Completion() {}

  /** Such as {@code duration} and {@code span.raft.term}, sorted. */
  public static List<String> names(QueryService queries, TimeRange range, String containing) {
    Stream<String> attributes = queries.keys(range).stream().map(Completion::nameOf).sorted();
    return Stream.concat(TagField.intrinsics().stream(), attributes)
        .filter(name -> name.contains(containing))
        .limit(LIMIT)
        .toList();
  }

  /** The name of an attribute in TraceQL. */
  public static String nameOf(AttributeKey key) {
    String scope =
        key.place() == SpanPredicate.Place.SCOPE
            ? "instrumentation"
            : key.place().name().toLowerCase(Locale.ROOT);
    return scope + "." + (key.key().matches("[\\w./-]+") ? key.key() : quoted(key.key()));
  }

  /**
   * The values that are found in a moment, as literals, sorted.
   *
   * @throws TraceQlException if the name is neither an attribute nor an intrinsic
   */
  public static List<String> values(QueryService queries, TimeRange range, String name) {
    TagValueSearch search =
        new TagValueSearch(TagField.parse(name), TraceQl.parse("{}"), range, LIMIT);
    boolean hasFewSpans =
        ScanBudget.readFrom(queries, range, any -> true, FEW_SPANS) == range.startEpochNanos();
    Deadline deadline = new Deadline(hasFewSpans ? TIME_FOR_FEW : TIME);
    search.run(queries, () -> !deadline.isExpired());
    return search.values().stream()
        .map(value -> value.type().equals("string") ? quoted(value.text()) : value.text())
        .sorted()
        .limit(LIMIT)
        .toList();
  }

  /** A string literal of TraceQL. */
  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
