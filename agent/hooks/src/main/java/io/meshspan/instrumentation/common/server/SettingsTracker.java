package io.meshspan.instrumentation.common.server;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.runtime.RuntimeSpans;
import io.meshspan.api.runtime.SettingsSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Turns readings of settings into spans without secrets. The scopes {@code jvm} and {@code server}
 * belong to the node; nodes with the same {@code role} in the latter are peers. It keeps the latest
 * map of each scope, which must not be modified. A null value is not set. Not thread-safe.
 */
public final class SettingsTracker {
  private static final int MAX_SCOPES = 4096;
  private static final int MAX_SETTINGS = 1000;

  private final BiFunction<String, Object, String> filter;
  private final Map<String, Map<String, ?>> latest = new HashMap<>();
  private final Interval snapshots = new Interval(300 * SpanReporter.SECOND);
  private List<Function<RuntimeSpans, TypedSpan<?>>> snapshot = List.of();

  private record Row(String name, String previous, String value) {}

  /** The argument accepts the names and values that the system knows to be harmless. */
  public SettingsTracker(BiPredicate<String, Object> isListed) {
    filter = (name, value) -> shown(name, value, isListed);
  }

  private SettingsTracker() {
    filter = (name, value) -> Objects.toString(value, "");
  }

  /** Returns a tracker for names and values that cannot be secrets. */
  public static SettingsTracker unfiltered() {
    return new SettingsTracker();
  }

  /** Runs a server's reader of settings periodically, unless the operator has turned that off. */
  public static void schedule(SpanReporter reporter, int seconds, Consumer<NodeSpans> reader) {
    boolean isOn = ServerHost.current().isOn("meshspan.evidence.settings");
    Interval interval = new Interval(seconds * SpanReporter.SECOND);
    reporter.everyRound(
        spans -> {
          if (isOn && interval.isDue(spans.now())) {
            reader.accept(spans);
          }
        });
  }

  /** Returns the changes, and every five minutes a snapshot. Use it for only one scope. */
  public List<Function<RuntimeSpans, TypedSpan<?>>> update(
      String scope, Map<String, ?> values, long now) {
    var spans = new ArrayList<>(changes(scope, values));
    if (snapshot.isEmpty() || !spans.isEmpty()) {
      snapshot = spans(scope, rows(Map.of(), values), true);
    }
    if (snapshots.isDue(now)) {
      spans.addAll(snapshot);
    }
    return spans;
  }

  /** Returns the changes since the scope's previous reading; none at the first. */
  public List<Function<RuntimeSpans, TypedSpan<?>>> changes(String scope, Map<String, ?> values) {
    Map<String, ?> before =
        latest.size() < MAX_SCOPES ? latest.put(scope, values) : latest.replace(scope, values);
    return before == null ? List.of() : between(scope, before, values);
  }

  /** Returns the changes between two readings, and keeps neither. */
  public List<Function<RuntimeSpans, TypedSpan<?>>> between(
      String scope, Map<String, ?> before, Map<String, ?> after) {
    return before.equals(after) ? List.of() : spans(scope, rows(before, after), false);
  }

  private List<Row> rows(Map<String, ?> before, Map<String, ?> after) {
    Set<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    return names.stream()
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .map(
            name ->
                new Row(
                    name,
                    filter.apply(name, before.get(name)),
                    filter.apply(name, after.get(name))))
        .filter(row -> !row.previous.isEmpty() || !row.value.isEmpty())
        .limit(MAX_SETTINGS)
        .toList();
  }

  private static String shown(String name, Object value, BiPredicate<String, Object> isListed) {
    value = value instanceof Double number && number % 1 == 0 ? number.longValue() : value;
    boolean isSafe = value instanceof Enum || (value != null && isListed.test(name, value));
    return SettingFilter.apply(name, Objects.toString(value, ""), isSafe);
  }

  /** The name in a scope also gets its own attribute, so that redaction finds it. */
  private static SettingsSpan start(RuntimeSpans runtime, String scope) {
    SettingsSpan span = runtime.settings(scope);
    String[] words = scope.split(" ", 2);
    switch (words.length == 2 ? words[0] : "") {
      case "topic" -> span.span().setAttribute("messaging.destination.name", words[1]);
      case "table", "keyspace" -> span.span().setAttribute("replication.table.name", words[1]);
      case "client" -> span.span().setAttribute("mesh.client.id", words[1]);
      case "user", "address" -> span.span().setAttribute("mesh.client." + words[0], words[1]);
      default -> {}
    }
    return span;
  }

  private static List<Function<RuntimeSpans, TypedSpan<?>>> spans(
      String scope, List<Row> rows, boolean isSnapshot) {
    List<Function<RuntimeSpans, TypedSpan<?>>> spans = new ArrayList<>();
    for (int from = 0; from < rows.size(); from += TypedSpan.MAX_LIST_SIZE) {
      List<Row> part = rows.subList(from, Math.min(rows.size(), from + TypedSpan.MAX_LIST_SIZE));
      spans.add(
          runtime -> {
            SettingsSpan span = start(runtime, ClientNames.clean(scope));
            span = span.names(part.stream().map(Row::name).toList());
            span = span.values(part.stream().map(Row::value).toList());
            return isSnapshot
                ? span.total(rows.size())
                : span.previous(part.stream().map(Row::previous).toList());
          });
    }
    return spans;
  }
}
