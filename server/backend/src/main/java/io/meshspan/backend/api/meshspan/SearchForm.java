package io.meshspan.backend.api.meshspan;

import static io.meshspan.query.protocols.Completion.nameOf;
import static io.meshspan.query.protocols.Completion.quoted;
import static java.util.stream.Collectors.joining;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.log.text.DurationText;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.TraceVisitor;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The filters of the search form as conditions of TraceQL. The search runs these, so the form and
 * the query that the web UI shows for it cannot disagree.
 *
 * @param unknownAttributes the keys that no span of the range has
 */
record SearchForm(List<String> conditions, List<String> unknownAttributes) {
  private static final Pattern FILTER = Pattern.compile("(?s)([^=!<>]+)(=~|!~|[!<>]?=|[<>]) ?(.*)");
  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d{0,18})");
  private static final Pattern FLOAT =
      Pattern.compile("-?\\d{1,21}(\\.\\d+(e[+-]?\\d\\d?)?|e[+-]?\\d\\d?)");

  private static final Pattern UNSIGNED = Pattern.compile("(0|[1-9]\\d{0,17})(\\.\\d+)?");

  /** The fields of a span that Jaeger shows as tags. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "span.kind", "kind",
          "span.status", "status",
          "otel.status_code", "status",
          "otel.status_description", "statusMessage",
          "scope.name", "instrumentation:name",
          "otel.scope.name", "instrumentation:name",
          "scope.version", "instrumentation:version",
          "otel.scope.version", "instrumentation:version",
          "event", "event:name");

  /** Translates a span's name, the query's durations, and filters such as {@code tenant!=acme}. */
  static SearchForm of(
      Optional<String> spanName, TraceQuery query, List<String> filters, QueryService queries) {
    SearchForm form = new SearchForm(new ArrayList<>(), new ArrayList<>());
    spanName.ifPresent(name -> form.conditions.add("name = " + quoted(name)));
    Set<AttributeKey> keys = filters.isEmpty() ? Set.of() : queries.keys(query.range());
    for (String filter : filters) {
      Matcher parts = FILTER.matcher(filter);
      if (!parts.matches()) {
        throw new InvalidParameterException(
            "param 'attribute' must be a key, an operator and a value, not \"" + filter + "\"");
      }
      List<String> any =
          form.alternatives(
              parts.group(1),
              parts.group(2),
              parts.group(3),
              keys,
              name -> mayHaveNumbersAsText(name, query.range(), queries));
      form.conditions.add(any.size() == 1 ? any.get(0) : "(" + String.join(" || ", any) + ")");
    }
    if (query.minDurationNanos() > 0) {
      form.conditions.add("duration >= " + DurationText.format(query.minDurationNanos()));
    }
    if (query.maxDurationNanos() < Long.MAX_VALUE) {
      form.conditions.add("duration <= " + DurationText.format(query.maxDurationNanos()));
    }
    return form;
  }

  /** The query with these conditions first; "" if there is no condition. */
  String traceQl(Stream<String> first) {
    String all = Stream.concat(first, conditions.stream()).collect(joining(" && "));
    return all.isEmpty() ? "" : "{ " + all + " }";
  }

  /** A comparison for each scope that has the key, and each type that the value can have. */
  private List<String> alternatives(
      String key,
      String operator,
      String value,
      Set<AttributeKey> keys,
      Predicate<String> hasNumbersAsText) {
    String word = value.toLowerCase(Locale.ROOT);
    if (key.equals("error") && operator.matches("!?=") && word.matches("t|true|1|f|false|0")) {
      boolean isError = word.matches("t|true|1") == operator.equals("=");
      return List.of(isError ? "status = error" : "status != error");
    }
    List<String> any = new ArrayList<>();
    String field = FIELDS.get(key);
    if (field != null) {
      boolean isKeyword = field.matches("kind|status") && word.matches("[a-z]+");
      any.add(field + " " + operator + " " + (isKeyword ? word : quoted(value)));
    }
    List<String> names =
        keys.stream()
            .filter(each -> each.key().equals(key) || nameOf(each).equals(key))
            .map(each -> nameOf(each))
            .sorted()
            .toList();
    if (names.isEmpty() && any.isEmpty()) {
      unknownAttributes.add(key);
      names = List.of(nameOf(new AttributeKey(Place.SPAN, key))); // spans may have its former name
    }
    for (String name : names) {
      literals(operator, value).forEach(literal -> any.add(name + " " + operator + " " + literal));
      Matcher number = UNSIGNED.matcher(value);
      if (operator.matches("[<>]=?") && number.matches() && hasNumbersAsText.test(name)) {
        any.add(comparedAsText(name, operator, value, number.group(1).length()));
      }
    }
    return any;
  }

  /** Zipkin and Micrometer send numbers so. True if a short search cannot rule it out. */
  private static boolean mayHaveNumbersAsText(String name, TimeRange range, QueryService queries) {
    Deadline deadline = new Deadline(Duration.ofMillis(500));
    AtomicBoolean isFound = new AtomicBoolean();
    queries.scan(
        range,
        TraceQl.parse("{ " + name + " =~ \"-?[0-9.]+\" }").requiredPredicate(),
        TraceVisitor.asLongAs(
            () -> !deadline.isExpired(),
            trace -> {
              isFound.set(true);
              return TraceVisitor.Next.STOP;
            }));
    return isFound.get() || deadline.isExpired();
  }

  /** Texts compare like numbers if they have as many digits before the point. */
  private static String comparedAsText(String name, String operator, String value, int digits) {
    String others =
        operator.startsWith(">")
            ? "[0-9]{%d,}".formatted(digits + 1)
            : "(-[0-9]+|[0-9]{0,%d})".formatted(digits - 1);
    return "%1$s =~ \"%2$s%3$s\" || (%1$s =~ \"[0-9]{%4$d}%3$s\" && %1$s %5$s \"%6$s\")"
        .formatted(name, others, "([.][0-9]+)?", digits, operator, value);
  }

  /** The form has no types, and in TraceQL a value of another type never matches. */
  private static List<String> literals(String operator, String value) {
    String word = value.toLowerCase(Locale.ROOT);
    boolean isNumber =
        INTEGER.matcher(word).matches()
            ? new BigInteger(word).abs().bitLength() < Long.SIZE
            : FLOAT.matcher(word).matches();
    if (operator.matches("!?=") && (isNumber || word.matches("true|false"))) {
      return List.of(word, quoted(value));
    }
    return List.of(isNumber && !operator.endsWith("~") ? word : quoted(value));
  }
}
