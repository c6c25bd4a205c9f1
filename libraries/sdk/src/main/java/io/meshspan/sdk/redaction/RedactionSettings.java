package io.meshspan.sdk.redaction;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.log.text.TextFile;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Creates a {@link Redactor} from settings. */
final class RedactionSettings {
  private static final int MIN_KEY_LENGTH = 16;

  private RedactionSettings() {}

  /** Empty if redaction is turned off. */
  static Optional<Redactor> redactor(ConfigProperties settings) {
    if (Settings.PRIVACY.of(settings).equals("strict")) {
      return Optional.of(strict(settings));
    }
    return switch (Settings.REDACTION.of(settings)) {
      case "drop" ->
          Optional.of(new Redactor(keys(settings), maxLength(settings), RedactedValue.NOTHING));
      case "keep" -> none(settings);
      default -> Optional.of(new Redactor(keys(settings), maxLength(settings), hash(settings)));
    };
  }

  private static Redactor strict(ConfigProperties settings) {
    if (!Settings.REDACTION.of(settings).equals("hash")) {
      throw new ConfigurationException(
          String.format(
              "%s=strict hashes names, which %s=%s forbids; remove one of them",
              Settings.PRIVACY, Settings.REDACTION, Settings.REDACTION.of(settings)));
    }
    if (!Settings.REDACTION_KEY.isGiven(settings)
        && !Settings.REDACTION_KEY_FILE.isGiven(settings)) {
      throw new ConfigurationException(
          String.format(
              "%s=strict needs a key, so that all nodes hash a name alike; set %s or %s",
              Settings.PRIVACY, Settings.REDACTION_KEY_FILE, Settings.REDACTION_KEY));
    }
    KeyedHash hash = hash(settings);
    return new Redactor(
        keys(settings), maxLength(settings), hash, Optional.of(new StrictFilter(hash)));
  }

  /** The typed API truncates values, too. */
  private static int maxLength(ConfigProperties settings) {
    int ofAll = settings.getInt("otel.attribute.value.length.limit", TypedSpan.MAX_TEXT_LENGTH);
    int ofSpans = settings.getInt("otel.span.attribute.value.length.limit", ofAll);
    return Math.min(ofSpans, TypedSpan.MAX_TEXT_LENGTH);
  }

  private static Optional<Redactor> none(ConfigProperties settings) {
    if (Settings.REDACTED.isGiven(settings)) {
      throw new ConfigurationException(
          String.format(
              "%s has no effect with %s=keep; remove one of them",
              Settings.REDACTED, Settings.REDACTION));
    }
    return Optional.empty();
  }

  private static SensitiveKeys keys(ConfigProperties settings) {
    try {
      return SensitiveKeys.ofRegistryAnd(Settings.REDACTED.given(settings).orElse(List.of()));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(Settings.REDACTED + ": " + e.getMessage(), e);
    }
  }

  private static KeyedHash hash(ConfigProperties settings) {
    Optional<String> key = Settings.REDACTION_KEY.given(settings);
    Optional<Path> file = Settings.REDACTION_KEY_FILE.given(settings);
    if (key.isPresent() && file.isPresent()) {
      throw new ConfigurationException(
          String.format(
              "%s and %s are both set; remove one of them",
              Settings.REDACTION_KEY, Settings.REDACTION_KEY_FILE));
    }
    Optional<String> given = key.or(() -> file.map(RedactionSettings::read));
    if (given.isEmpty()) {
      return KeyedHash.ofThisProcess();
    }
    String secret = given.get();
    if (secret.length() < MIN_KEY_LENGTH) {
      throw new ConfigurationException(
          String.format(
              "%s: must have at least %s characters, got %s",
              key.isPresent() ? Settings.REDACTION_KEY : Settings.REDACTION_KEY_FILE,
              MIN_KEY_LENGTH,
              secret.length()));
    }
    return KeyedHash.with(secret);
  }

  /** Without the line break that editors append. */
  private static String read(Path file) {
    try {
      return TextFile.read(file).strip();
    } catch (IOException e) {
      throw new ConfigurationException(
          String.format(
              "%s: cannot read %s as text (%s)",
              Settings.REDACTION_KEY_FILE, file, e.getClass().getSimpleName()),
          e);
    }
  }
}
