package io.meshspan.bench.backend;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives HTTP and SQL spans the long values that real ones have: statements of an object-relational
 * mapper, query strings with random tokens, a browser's user agent, and some stack traces.
 */
final class LongValues {
  /** The {@code error.type} of a tenth of the failed requests. */
  static final String RARE_ERROR = "503";

  private static final int REQUESTS_PER_FAILURE = 200;
  private static final String USER_AGENT =
      "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/%d.0.0.0 Safari/537.36";
  private static final String COLUMNS =
      IntStream.range(0, 30)
          .mapToObj(i -> "t1_0.attribute_" + i)
          .collect(Collectors.joining(",", "select ", ","));

  private final Random random = new Random(2);

  Span addTo(Span span) {
    boolean fails = span.kind() == SpanKind.SERVER && random.nextInt(REQUESTS_PER_FAILURE) == 0;
    String error = fails && random.nextInt(10) == 0 ? RARE_ERROR : "500";
    List<Attribute> attributes =
        new ArrayList<>(fails ? List.of(Attribute.of("error.type", error)) : List.of());
    span.attributes().forEach(each -> attributes.add(longer(each, fails ? error : "200")));
    if (span.kind() == SpanKind.SERVER) {
      attributes.add(Attribute.of("url.query", query()));
    }
    SpanBuilder longer =
        Span.builder(span.traceId(), span.spanId(), span.name())
            .kind(span.kind())
            .parent(span.parent())
            .times(span.startEpochNanos(), span.endEpochNanos())
            .resource(span.resource())
            .attributes(attributes);
    return fails
        ? longer.status(new Status(Status.Code.ERROR, "")).events(List.of(exception(span))).build()
        : longer.build();
  }

  private Attribute longer(Attribute attribute, String status) {
    String key = attribute.key();
    String text = attribute.value().text();
    return switch (key) {
      case "db.query.text" -> Attribute.of(key, text.replace("select ", COLUMNS));
      case "url.full" -> Attribute.of(key, text + "?" + query());
      case "user_agent.original" ->
          Attribute.of(key, USER_AGENT.formatted(120 + random.nextInt(12)));
      case "http.response.status_code" -> Attribute.of(key, Long.parseLong(status));
      default -> attribute;
    };
  }

  private String query() {
    return "page="
        + random.nextInt(50)
        + "&size=50&sort=updatedAt%2Cdesc&fields=id%2Cname%2Cprice%2Cstock&cursor="
        + HexFormat.of().toHexDigits(random.nextLong())
        + HexFormat.of().toHexDigits(random.nextLong());
  }

  private Event exception(Span span) {
    StringBuilder trace =
        new StringBuilder("java.sql.SQLTransientConnectionException: request timed out");
    for (int frame = 0; frame < 50; frame++) {
      trace.append(
          "\n\tat com.example.shop.Layer%d.handle(Layer%d.java:%d)"
              .formatted(frame, frame, 20 + random.nextInt(3)));
    }
    return new Event(
        "exception",
        span.endEpochNanos(),
        List.of(Attribute.of("exception.stacktrace", trace.toString())),
        0);
  }
}
