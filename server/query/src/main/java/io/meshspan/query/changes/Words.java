package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.query.analysis.RootCause;
import io.meshspan.store.model.AttributeValue;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The phrases that the sources of a change report share. */
final class Words {
  private static final Pattern FRAME = Pattern.compile("at (?:\\S*/)?([\\w.$<>]+)\\(");
  private static final Pattern JDK = Pattern.compile("(javax?|jdk|sun|kotlinx?|scala)\\.");

  /**
   * A stack does not say which jar a frame is from, so these are the usual frameworks' packages.
   */
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(org|io|jakarta|reactor|okhttp3|okio|com\\.(google|zaxxer|mysql|sun|fasterxml))\\.");

  private static final Pattern VALUE = Pattern.compile("\\b[0-9a-f-]{8,}\\b|\\d+");
  private static final int MAX_VALUE = 70;
  private static final int MAX_ELEMENTS = 4;

  private Words() {}

  /** The first items, and the number of the others. */
  static String list(Collection<String> items, int limit, String separator) {
    return items.stream().limit(limit).collect(Collectors.joining(separator))
        + (items.size() > limit ? separator + "and " + (items.size() - limit) + " more" : "");
  }

  static String duration(long nanos) {
    double seconds = nanos / 1e9;
    if (seconds < 119.5) {
      return Amounts.seconds(seconds);
    }
    return seconds < 7200 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
  }

  /** For example {@code once} or {@code 1,200 times}. */
  static String times(double count) {
    return count < 1.5 ? "once" : Amounts.number(Math.rint(count)) + " times";
  }

  /** Replaces numbers and IDs, so that the repetitions of a text are equal. */
  static String masked(String text) {
    return VALUE.matcher(text).replaceAll("#");
  }

  static String value(AttributeValue value) {
    if (value instanceof AttributeValue.ArrayValue array) {
      return "["
          + list(array.values().stream().map(Words::value).toList(), MAX_ELEMENTS, ", ")
          + "]";
    }
    return value instanceof AttributeValue.DoubleValue real && Double.isFinite(real.value())
        ? Amounts.number(real.value())
        : CodeNames.line(value.text(), MAX_VALUE);
  }

  /**
   * The innermost frame of the application, or else of a library, such as {@code in Feed.fetch}
   * after a space. Returns "" if the stack has none.
   */
  static String frame(String stack) {
    List<String> all =
        FRAME
            .matcher(stack.substring(Math.max(0, stack.lastIndexOf("\nCaused by:"))))
            .results()
            .map(each -> each.group(1))
            .filter(each -> !JDK.matcher(each).lookingAt())
            .toList();
    return Stream.concat(all.stream().filter(it -> !LIBRARY.matcher(it).lookingAt()), all.stream())
        .findFirst()
        .map(it -> " in " + CodeNames.ofFunction(it))
        .orElse("");
  }

  /** A name of the registry as words, such as {@code link change} for {@code mesh.link_change}. */
  static String of(String name) {
    return name.replaceFirst("^mesh\\.", "")
        .replaceAll("\\.(id|name)$", "")
        .replace("mape_k", "MAPE-K")
        .replaceAll("[._]", " ");
  }

  /** For example {@code IOException: Disk full, caused by …}, from an exception's attributes. */
  static String exception(SpanFields fields) {
    String message = CodeNames.line(fields.text(AttributeNames.EXCEPTION_MESSAGE), 160);
    AttributeValue whole = fields.get(AttributeNames.EXCEPTION_STACKTRACE);
    String stack = whole == null ? "" : whole.text();
    return CodeNames.ofClass(fields.text(AttributeNames.EXCEPTION_TYPE))
        + (message.isEmpty() ? "" : ": " + message)
        + RootCause.of(stack)
            .map(it -> CodeNames.line(it.replaceAll("^([a-z0-9_]+\\.)+| at \\S+\\(.*", ""), 160))
            .filter(it -> !message.contains(it))
            .map(it -> ", caused by " + it)
            .orElse("")
        + frame(stack);
  }

  /** For example {@code at a lock in Cache.get, held by refresh-1 (on a socket in Cache.load)}. */
  static String activity(SpanActivity activity) {
    return activity.label() + (activity.heldBy().isEmpty() ? "" : ", " + activity.heldBy());
  }

  /** For example {@code 1 → 2 → … → 9}. */
  static String sequence(List<String> values) {
    return values.size() <= MAX_ELEMENTS
        ? String.join(" → ", values)
        : String.join(" → ", values.get(0), values.get(1), "…", values.get(values.size() - 1));
  }
}
