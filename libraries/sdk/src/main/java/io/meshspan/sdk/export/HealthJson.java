package io.meshspan.sdk.export;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the state of exporters as JSON. */
public final class HealthJson {
  private HealthJson() {}

  /** An object with an array {@code exporters}. */
  public static String of(List<ExporterHealth> exporters) {
    return exporters.stream()
        .map(HealthJson::exporter)
        .collect(Collectors.joining(",", "{\"exporters\":[", "]}"));
  }

  private static String exporter(ExporterHealth health) {
    StringBuilder out = new StringBuilder(256);
    out.append("{\"exporter\":").append(text(health.exporter()));
    out.append(",\"endpoint\":").append(text(health.endpoint()));
    health.lastSuccess().ifPresent(at -> out.append(",\"lastSuccess\":\"").append(at).append('"'));
    health.lastFailure().ifPresent(at -> out.append(",\"lastFailure\":\"").append(at).append('"'));
    out.append(",\"lastAnswer\":").append(text(health.lastAnswer()));
    out.append(",\"spoolBytes\":").append(health.spoolBytes());
    out.append(",\"spans\":").append(counts(health.spans()));
    out.append(",\"byName\":");
    out.append(
        new TreeMap<>(health.byName())
            .entrySet().stream()
                .map(each -> text(each.getKey()) + ":" + counts(each.getValue()))
                .collect(Collectors.joining(",", "{", "}")));
    return out.append('}').toString();
  }

  private static String counts(SpanCounts counts) {
    String lost =
        counts.places().entrySet().stream()
            .filter(each -> each.getKey().isLost() && each.getValue() != 0)
            .map(HealthJson::place)
            .collect(Collectors.joining(",", "{", "}"));
    return String.format(
        "{\"ended\":%s,\"found\":%s,\"exported\":%s,\"spooled\":%s,\"waiting\":%s,\"dropped\":%s}",
        counts.ended(),
        counts.found(),
        counts.exported(),
        counts.at(SpanPlace.SPOOLED),
        counts.at(SpanPlace.WAITING),
        lost);
  }

  private static String place(Map.Entry<SpanPlace, Long> spans) {
    return "\"" + spans.getKey().key() + "\":" + spans.getValue();
  }

  /** A JSON string, including the quotation marks. */
  public static String text(String value) {
    StringBuilder out = new StringBuilder(value.length() + 2).append('"');
    for (int i = 0; i < value.length(); i++) {
      char each = value.charAt(i);
      if (each == '"' || each == '\\') {
        out.append('\\').append(each);
      } else if (each < ' ' || Character.isSurrogate(each)) {
        out.append(String.format(Locale.ROOT, "\\u%04x", (int) each));
      } else {
        out.append(each);
      }
    }
    return out.append('"').toString();
  }
}
