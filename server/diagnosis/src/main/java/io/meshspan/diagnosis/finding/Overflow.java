package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The alerts that have no place among the open findings. Those of one kind in one mesh are folded
 * into a summary, a finding about {@link Subject.Rest#OTHERS} that alerts for them.
 */
final class Overflow {
  /** Further meshes share one summary for each kind, in the default mesh. */
  private static final int MAX_SUMMARIES = 50;

  /** Further alerts keep their summary open, but are not counted in its sentence. */
  private static final int MAX_COUNTED = 20_000;

  private static final int MAX_NAMED = 3;

  private final Map<FindingKey, Summary> summaries = new LinkedHashMap<>();
  private final Map<FindingKey, Summary> byAlert = new HashMap<>();

  /** The report of a summary, and when the fault of one of its alerts was last seen. */
  record Report(FindingReport report, long lastSeen) {}

  private static final class Summary {
    final FindingKey key;
    final Map<FindingKey, Long> expiries = new LinkedHashMap<>();
    FindingReport example;
    long lastSeen;
    long uncountedUntil = NEVER;

    Summary(FindingKey key) {
      this.key = key;
    }

    Report report(long now) {
      String names =
          expiries.keySet().stream()
              .limit(MAX_NAMED)
              .map(this::nameOf)
              .collect(Collectors.joining(", ", ": ", expiries.size() > MAX_NAMED ? ", …" : "."));
      int count = Math.max(1, expiries.size());
      String sentence =
          String.format(
              Locale.ROOT,
              "%s%,d more %s not listed, because too many are open%s For example: %s",
              uncountedUntil >= now ? "At least " : "",
              count,
              count == 1 ? "finding of this kind is" : "findings of this kind are",
              expiries.isEmpty() ? "." : names,
              example.sentence());
      return new Report(
          new FindingReport(
              key,
              example.namesMesh(),
              example.title(),
              example.since(),
              example.confidence(),
              sentence,
              example.evidence()),
          lastSeen);
    }

    private String nameOf(FindingKey alert) {
      String name = alert.subjects().get(0).text();
      return alert.mesh().equals(key.mesh()) ? name : alert.mesh().qualify(name);
    }
  }

  static boolean isSummary(FindingKey key) {
    return key.subjects().contains(Subject.Rest.OTHERS);
  }

  /** Adds or confirms an alert. */
  void add(FindingReport alert, long lastSeen, long expiresAt) {
    FindingKey key = alert.findingKey().stable();
    Summary summary = byAlert.containsKey(key) ? byAlert.get(key) : summaryFor(key);
    summary.example = alert;
    summary.lastSeen = Math.max(summary.lastSeen, lastSeen);
    if (byAlert.size() < MAX_COUNTED || byAlert.containsKey(key)) {
      byAlert.put(key, summary);
      summary.expiries.put(key, expiresAt);
    } else {
      summary.uncountedUntil = Math.max(summary.uncountedUntil, expiresAt);
    }
  }

  private Summary summaryFor(FindingKey alert) {
    FindingKey own = FindingKey.of(alert.mesh(), alert.kind(), Subject.Rest.OTHERS);
    boolean hasRoom = summaries.size() < MAX_SUMMARIES || summaries.containsKey(own);
    return summaries.computeIfAbsent(
        hasRoom ? own : FindingKey.of(MeshId.DEFAULT, alert.kind(), Subject.Rest.OTHERS),
        Summary::new);
  }

  /** Removes an alert that has ended or has got a place. Ignores any other key. */
  void remove(FindingKey alert) {
    Summary summary = byAlert.isEmpty() ? null : byAlert.remove(alert.stable());
    if (summary != null) {
      summary.expiries.remove(alert.stable());
    }
  }

  /** Removes a summary with its alerts. Ignores any other key. */
  void removeSummary(FindingKey key) {
    Summary summary = summaries.remove(key);
    if (summary != null) {
      summary.expiries.keySet().forEach(byAlert::remove);
    }
  }

  /** Forgets the alerts that have expired, and returns the summaries of the others. */
  List<Report> summaries(long now) {
    byAlert.keySet().stream()
        .filter(key -> byAlert.get(key).expiries.get(key) < now)
        .toList()
        .forEach(this::remove);
    summaries.values().removeIf(each -> each.expiries.isEmpty() && each.uncountedUntil < now);
    return summaries.values().stream().map(each -> each.report(now)).toList();
  }
}
