package io.meshspan.model.runtime;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The current settings of one node, over all its processes. Not thread-safe. */
public final class NodeSettings {
  /** The scope whose names are libraries, and whose values are their versions. */
  public static final String LIBRARIES = "libraries";

  /** The scopes that belong to a node. */
  public static final List<String> SCOPES = List.of("jvm", "server", LIBRARIES);

  private static final int MAX_SETTINGS = 1024;

  private final Map<String, Map<String, String>> current = new HashMap<>();
  private final Map<String, Map<String, String>> incomplete = new HashMap<>();
  private final Map<String, Long> reportedAt = new HashMap<>();

  /** False if a setting is not set, or the agent has hidden its value. */
  public static boolean isShown(String value) {
    return !value.isEmpty() && !value.startsWith("hidden");
  }

  /** Adds a report, in the order of time, and returns what it has changed. */
  public List<SettingChange> add(SettingsReport report) {
    String scope = report.scope();
    if (!report.previous().isEmpty()) {
      if (current.containsKey(scope) && values(scope).size() < MAX_SETTINGS) {
        values(scope).putAll(report.values());
      }
      return changes(report, report.previous(), report.values());
    } else if (!SCOPES.contains(scope) || report.total() > MAX_SETTINGS) {
      return List.of();
    }
    Long last = reportedAt.put(scope, report.at());
    if (last != null && report.at() - last > 5_000_000_000L) {
      incomplete.remove(scope); // a part of the earlier snapshot was lost
    }
    Map<String, String> next = incomplete.computeIfAbsent(scope, any -> new HashMap<>());
    next.putAll(report.values());
    Map<String, String> before =
        next.size() < report.total() ? null : current.put(scope, incomplete.remove(scope));
    return before == null ? List.of() : changes(report, before, next);
  }

  private static List<SettingChange> changes(
      SettingsReport report, Map<String, String> before, Map<String, String> after) {
    boolean isAtRestart = report.previous().isEmpty();
    Set<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    List<SettingChange> changes = new ArrayList<>();
    for (String name : names) {
      String from = before.getOrDefault(name, "");
      String to = after.getOrDefault(name, "");
      if (!isAtRestart || !from.equals(to)) {
        changes.add(new SettingChange(report.at(), report.scope(), name, from, to, isAtRestart));
      }
    }
    return changes;
  }

  /** The settings of a scope by name; empty until a whole snapshot has arrived. */
  public Map<String, String> values(String scope) {
    return current.getOrDefault(scope, Map.of());
  }
}
