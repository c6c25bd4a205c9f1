package io.meshspan.diagnosis.settings;

import static io.meshspan.diagnosis.settings.InvalidSettingsException.quote;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Resolves the names that people type.
 *
 * @param nearestName suggests the intended name for a mistyped one
 */
record Spelling(BiFunction<String, Collection<String>, Optional<String>> nearestName) {
  /**
   * Returns the canonical name, ignoring case and separators: {@code minSilence} and {@code
   * MIN_SILENCE} both match.
   */
  String known(String what, String name, Collection<String> names, int line) {
    for (String each : names) {
      if (letters(each).equals(letters(name))) {
        return each;
      }
    }
    String hint =
        nearestName
            .apply(name.toLowerCase(Locale.ROOT), names)
            .map(nearest -> "did you mean " + nearest + "?")
            .orElse("the " + what + "s are " + String.join(", ", names));
    throw new InvalidSettingsException(
        line, "there is no " + what + " " + quote(name) + "; " + hint);
  }

  static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }
}
