package io.meshspan.watcher.kafka;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Selects names by patterns in which {@code *} stands for any text. An exclusion wins. */
public final class NameSelection {
  private final Map<String, Pattern> included = new LinkedHashMap<>();
  private final List<Pattern> excluded;

  /** Without patterns to include, all names are included. */
  public NameSelection(List<String> include, List<String> exclude) {
    include.forEach(each -> included.put(each, compile(each)));
    excluded = exclude.stream().map(NameSelection::compile).toList();
  }

  private static Pattern compile(String wildcards) {
    return Pattern.compile(Pattern.quote(wildcards).replace("*", "\\E.*\\Q"), Pattern.DOTALL);
  }

  boolean contains(String name) {
    return !excludes(name)
        && (included.isEmpty()
            || included.values().stream().anyMatch(each -> each.matcher(name).matches()));
  }

  boolean excludes(String name) {
    return excluded.stream().anyMatch(each -> each.matcher(name).matches());
  }

  /** The names that are included without a wildcard. */
  List<String> literals() {
    return included.keySet().stream()
        .filter(each -> !each.contains("*") && contains(each))
        .toList();
  }

  /** Says what was expected and is not among these names, such as {@code No topic is visible}. */
  Optional<String> describeMissing(String noun, Collection<String> visible) {
    return included.keySet().stream()
        .filter(each -> visible.stream().noneMatch(included.get(each).asMatchPredicate()))
        .map(each -> "No visible " + noun + " matches \"" + each + "\"")
        .findFirst()
        .or(() -> Optional.of("No " + noun + " is visible").filter(any -> visible.isEmpty()));
  }
}
