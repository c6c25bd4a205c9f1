package io.meshspan.backend.api.mcp;

import com.google.errorprone.annotations.FormatMethod;
import io.meshspan.store.Attribute;
import io.meshspan.store.Span;
import io.meshspan.store.SpanKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The text that a tool returns. It is bounded, and says when it was cut. */
final class Answer {
  static final int MAX_CHARACTERS = 12_000;

  private static final int MAX_LINE = 1_000;

  private final StringBuilder text = new StringBuilder();
  private String cut = "";
  private int omitted;

  /** Adds a line. Line breaks in the data of spans cannot forge others. */
  @FormatMethod
  void line(String format, Object... values) {
    String line =
        String.format(Locale.ROOT, format, values).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
    line = line.length() > MAX_LINE ? line.substring(0, MAX_LINE) + "… [cut]" : line;
    if (omitted > 0 || text.length() + line.length() > MAX_CHARACTERS) {
      omitted++;
    } else {
      text.append(line).append('\n');
    }
  }

  /** Marks the answer as truncated, with advice on how to get the rest. */
  void cutIf(boolean isCut, String advice) {
    cut = isCut ? "[Cut: " + advice + "]\n" : cut;
  }

  /** To the millisecond, in UTC. */
  static String time(long epochNanos) {
    return Instant.EPOCH.plusNanos(epochNanos).truncatedTo(ChronoUnit.MILLIS).toString();
  }

  static String duration(long nanos) {
    return Math.abs(nanos) < 1e9
        ? String.format(Locale.ROOT, "%.1f ms", (double) nanos / 1e6)
        : String.format(Locale.ROOT, "%.2f s", (double) nanos / 1e9);
  }

  static String attributes(List<Attribute> attributes) {
    return attributes.stream()
        .map(each -> each.key() + "=" + each.value().text())
        .collect(Collectors.joining(" "));
  }

  /** The name, the kind unless it is internal, the node, the duration and the error. */
  static String span(Span span, Function<Span, String> nodeOf) {
    boolean hasKind = span.kind() != SpanKind.INTERNAL && span.kind() != SpanKind.UNSPECIFIED;
    return span.name()
        + (hasKind ? " (" + span.kind().name().toLowerCase(Locale.ROOT) + ")" : "")
        + " on "
        + nodeOf.apply(span)
        + ", "
        + duration(span.durationNanos())
        + (span.failed() ? ", ERROR " + span.status().message() : "");
  }

  @Override
  public String toString() {
    return text
        + (omitted > 0
            ? "[Cut: "
                + omitted
                + " more lines. Ask for less: a shorter time, a filter or a span.]\n"
            : "")
        + cut;
  }
}
