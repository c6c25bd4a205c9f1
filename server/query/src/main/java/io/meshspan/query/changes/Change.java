package io.meshspan.query.changes;

import io.meshspan.model.Json;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * One line of a change report.
 *
 * @param number its position, from 1
 * @param story the number of its story's first line
 * @param at its onset, by the clock of its first node; empty for a standing difference
 * @param until empty if it lasts, or was a single event
 * @param nodes in the order of their onsets; the figures are those of the first
 * @param where the nodes, shortened, and with their delays
 * @param logText what it quotes of OTLP log records, which are not filtered for personal data
 * @param trace an example
 */
public record Change(
    int number,
    int story,
    boolean inSummary,
    @Json.UnixNano Optional<Long> at,
    @Json.UnixNano Optional<Long> until,
    ChangeType type,
    List<String> nodes,
    String where,
    String text,
    @Json.OmitUnknown String logText,
    Chart chart,
    Optional<TraceId> trace,
    @Json.OmitUnknown String stack) {

  /**
   * A measure in each step of the report, from the start of its baseline.
   *
   * @param values null where a step has no value
   */
  public record Chart(String title, List<Float> values) {}

  Change placed(int position, int first, boolean isShown) {
    return new Change(
        position, first, isShown, at, until, type, nodes, where, text, logText, chart, trace,
        stack);
  }

  Change withoutLogText() {
    return logText.isEmpty()
        ? this
        : new Change(
            number, story, inSummary, at, until, type, nodes, where, text, "", chart, trace, "");
  }

  /** Its line without the number, in UTC and with single spaces. */
  public String sentence() {
    return placed(0, 0, false)
        .line(ZoneOffset.UTC, false)
        .strip()
        .replaceFirst("\\d+ +", "")
        .replaceAll(" +", " ");
  }

  /** For example {@code 1 21:27:01.9 stopped inventory: Feed.refresh: 0.3/s → 0/s}. */
  String line(ZoneId zone, boolean hasDays) {
    DateTimeFormatter clock =
        DateTimeFormatter.ofPattern((hasDays ? "MM-dd " : "") + "HH:mm:ss.S").withZone(zone);
    Function<Long, String> time = nanos -> clock.format(Instant.EPOCH.plusNanos(nanos));
    return String.format(
        Locale.ROOT,
        "%2d  %-10s  %s%-8s  %s: %s%s%s",
        number,
        at.map(time).orElse("throughout"),
        story == number ? "" : "↳ ",
        type.label(),
        where,
        text,
        until.map(time).map(it -> " (until " + it.substring(0, it.length() - 2) + ")").orElse(""),
        logText.isEmpty() ? "" : ". Log text: " + logText);
  }

  /** The characters that its line takes, at most. */
  int size() {
    return line(ZoneOffset.UTC, true).length() + 4;
  }
}
