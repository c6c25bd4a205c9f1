package io.meshspan.instrumentation.common.ml;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Tells apart the models of a process that have the same name. Thread-safe. */
public final class DistinctNames {
  private static final int MAX_NAMES = 1_024;

  /** The number in the name of a temporary folder. A new copy there is still the same model. */
  private static final Pattern TEMPORARY = Pattern.compile("\\d{15,}");

  private final Map<String, String> firstSources = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Returns the name itself for its first source, and for others adds a hash of theirs.
   *
   * @param source the model's path, or another text that identifies it
   */
  public synchronized String of(String name, String source) {
    String first = firstSources.putIfAbsent(name, source);
    if (firstSources.size() > MAX_NAMES) {
      firstSources.remove(firstSources.keySet().iterator().next());
    }
    if (first == null || first.equals(source)) {
      return name;
    }
    int hash = hashOf(source);
    return hash == hashOf(first) ? name : name + "#" + Integer.toHexString(hash);
  }

  private static int hashOf(String source) {
    return TEMPORARY.matcher(source).replaceAll("").hashCode();
  }
}
