package io.meshspan.sdk.tail;

import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of tail sampling: the traces to keep, and the limits for those that are undecided.
 */
record TailSettings(TailRules rules, Duration maxWait, int maxBuffered) {
  static boolean isEnabled(ConfigProperties settings) {
    return Settings.TAIL_SAMPLING.of(settings).equals("on");
  }

  static TailSettings of(ConfigProperties settings) {
    return new TailSettings(
        rules(settings), Settings.TAIL_WAIT.of(settings), Settings.TAIL_SPANS.of(settings));
  }

  private static TailRules rules(ConfigProperties settings) {
    try {
      return TailRules.parse(keep(settings), Settings.TAIL_SHARE.of(settings));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(Settings.TAIL_KEEP + ": " + e.getMessage(), e);
    }
  }

  /** By default, the evidence of the application's own families is kept too. */
  private static String keep(ConfigProperties settings) {
    List<String> rules = new ArrayList<>(List.of(Settings.TAIL_KEEP.of(settings)));
    if (!Settings.TAIL_KEEP.isGiven(settings)) {
      OwnFamily.all().forEach(family -> rules.addAll(family.evidenceOfFindings()));
    }
    return String.join(",", rules);
  }
}
