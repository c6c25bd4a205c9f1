package io.meshspan.diagram;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.meshspan.diagram.Diagram.Row;
import io.meshspan.diagram.Diagram.RowType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The forms in which a diagram is written. In each of them, users' text stays text. */
public enum DiagramFormat {
  TEXT,
  MERMAID,
  JSON,
  /** One file that needs no network. */
  HTML;

  private static final long LONG_GAP = 1_000_000_000;
  private static final int MAX_INDENT = 40;

  /** Writes a diagram. Text and Mermaid have the times of this zone. */
  public String write(Diagram diagram, ZoneId zone) {
    return switch (this) {
      case TEXT -> text(diagram, zone);
      case MERMAID -> mermaid(diagram, zone);
      case JSON -> json(diagram);
      case HTML ->
          resource("diagram.html")
              .replace("/* tokens */", resource("tokens.css"))
              .replace("/* module */", resource("diagram/message-diagram.js"))
              .replace("/* diagram */ null", json(diagram));
    };
  }

  private static String time(String pattern, long nanos, ZoneId zone) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
        .withZone(zone)
        .format(Instant.EPOCH.plusNanos(nanos));
  }

  private static String text(Diagram diagram, ZoneId zone) {
    StringBuilder text = new StringBuilder(diagram.title()).append('\n');
    diagram.notes().forEach(each -> text.append(each).append('\n'));
    if (diagram.rows().isEmpty()) {
      return text.append("No protocol spans match.\n").toString();
    }
    long last = diagram.rows().get(0).at();
    text.append("Start: ").append(time("yyyy-MM-dd HH:mm:ss xxx", last, zone));
    text.append(". Messages are shown at their receive time.\n");
    diagram.lanes().stream()
        .filter(it -> !it.state().isEmpty())
        .forEach(
            it ->
                text.append("  ")
                    .append(it.node())
                    .append(" is: ")
                    .append(it.state())
                    .append('\n'));
    int width =
        Math.min(
            MAX_INDENT,
            diagram.rows().stream()
                .mapToInt(it -> where(diagram, it).length())
                .max()
                .orElseThrow());
    for (Row row : diagram.rows()) {
      if (row.at() - last >= LONG_GAP) {
        text.append("  … ").append(Labels.duration(row.at() - last)).append(" later\n");
      }
      last = row.at();
      text.append(
          String.format(
              "%s %s  %-" + Math.max(1, width) + "s  %s\n",
              row.isConflict() ? "!" : " ",
              time("HH:mm:ss.SSS", last, zone),
              where(diagram, row),
              sentence(row)));
    }
    return text.toString();
  }

  private static String where(Diagram diagram, Row row) {
    String from = diagram.lanes().get(row.from()).node();
    return row.from() == row.to()
        ? from
        : from + " → " + (row.to() < 0 ? "?" : diagram.lanes().get(row.to()).node());
  }

  private static String sentence(Row row) {
    return switch (row.type()) {
          case STATE -> "is now: ";
          case LOST -> "LOST ";
          default -> "";
        }
        + row.text()
        + (row.type() == RowType.UNCONFIRMED ? "; no receipt recorded" : "")
        + (row.delayNanos() >= 1_000_000
            ? " (sent " + Labels.duration(row.delayNanos()) + " earlier)"
            : "")
        + (row.isConflict() ? "  ← CONFLICT" : "");
  }

  private static String mermaid(Diagram diagram, ZoneId zone) {
    StringBuilder text =
        new StringBuilder("sequenceDiagram\n  %% " + entities(diagram.title()) + "\n");
    diagram.notes().forEach(each -> text.append("  %% ").append(entities(each)).append('\n'));
    for (int i = 0; i < diagram.lanes().size(); i++) {
      text.append(
          "  participant n%s as %s\n".formatted(i, entities(diagram.lanes().get(i).node())));
    }
    for (int i = 0; i < diagram.lanes().size(); i++) {
      String state = diagram.lanes().get(i).state();
      text.append(state.isEmpty() ? "" : "  Note over n%s: %s\n".formatted(i, entities(state)));
    }
    for (Row row : diagram.rows()) {
      String what = time("HH:mm:ss.SSS ", row.at(), zone) + entities(sentence(row));
      String arrow =
          row.type() == RowType.MESSAGE ? "->>" : row.type() == RowType.LOST ? "-x" : "-->>";
      text.append(
          row.from() == row.to() || row.to() < 0
              ? "  Note over n%s: %s\n".formatted(row.from(), what)
              : "  n%s%sn%s: %s\n".formatted(row.from(), arrow, row.to(), what));
    }
    return text.toString();
  }

  /** Mermaid's escapes, for all characters that could be its syntax or HTML. */
  private static String entities(String text) {
    return text.codePoints()
        .mapToObj(
            it ->
                it > 127 || Character.isLetterOrDigit(it) || " ,.-_()=/".indexOf(it) >= 0
                    ? Character.toString(it)
                    : "#" + it + ";")
        .collect(joining());
  }

  private static String json(Diagram diagram) {
    return "{\"title\":%s,\"notes\":[%s],\"lanes\":[%s],\"rows\":[%s]}"
        .formatted(
            quote(diagram.title()),
            diagram.notes().stream().map(DiagramFormat::quote).collect(joining(",")),
            diagram.lanes().stream()
                .map(
                    it -> "{\"node\":" + quote(it.node()) + ",\"state\":" + quote(it.state()) + "}")
                .collect(joining(",")),
            diagram.rows().stream().map(DiagramFormat::json).collect(joining(",\n")));
  }

  private static String json(Row row) {
    return """
    {"type":"%s","atUnixNano":"%s","from":%s,"to":%s,"sentAfter":%s,"kind":%s,"text":%s,\
    "failed":%s,"conflict":%s,"traceId":%s,"spanId":%s}\
    """
        .formatted(
            row.type().name().toLowerCase(Locale.ROOT),
            row.at(),
            row.from(),
            row.to(),
            row.sentAfter(),
            quote(row.kind()),
            quote(sentence(row)),
            row.isFailed(),
            row.isConflict(),
            quote(row.span().trace()),
            quote(row.span().span()));
  }

  /** A JSON string that is safe in a script element too. */
  public static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    text.chars()
        .forEach(
            it ->
                json.append(
                    it < ' '
                            || it == '"'
                            || it == '\\'
                            || it == '<'
                            || Character.isSurrogate((char) it)
                        ? "\\u%04x".formatted(it)
                        : Character.toString(it)));
    return json.append('"').toString();
  }

  private static String resource(String name) {
    try (InputStream in = DiagramFormat.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
