package io.meshspan.sdk.settings;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting: its name, meaning, allowed values and default. Immutable.
 *
 * <pre>{@code
 * int queueSize = Settings.QUEUE_SIZE.of(settings);       // the value or the default
 * Optional<Path> spool = Settings.SPOOL.given(settings);  // the value, if set
 * }</pre>
 */
public final class Setting<T> {
  private static final String OTLP = "otel.exporter.otlp.";
  private static final List<String> SIGNALS = List.of("traces.", "metrics.", "logs.");

  private final String property;
  private final SettingFormat<T> format;
  private final String meaning;
  private final Optional<T> standard;
  private final String otherwise;
  private final Optional<Condition> condition;

  /** The value that another setting needs for this one to have an effect; empty for any value. */
  record Condition(Setting<?> of, String value) {
    boolean holds(ConfigProperties settings) {
      if (value.isEmpty()) {
        return of.isGiven(settings);
      }
      String text = of.isGiven(settings) ? settings.getString(of.property, "") : of.otherwise;
      return Stream.of(text.split(",", -1)).anyMatch(each -> each.strip().equals(value));
    }
  }

  private Setting(
      String property,
      SettingFormat<T> format,
      String meaning,
      Optional<T> standard,
      String otherwise,
      Optional<Condition> condition) {
    this.property = property;
    this.format = format;
    this.meaning = meaning;
    this.standard = standard;
    this.otherwise = otherwise;
    this.condition = condition;
  }

  /** A setting without a default, named like its system property. */
  static <T> Setting<T> of(String property, SettingFormat<T> format) {
    return new Setting<>(property, format, "", Optional.empty(), "", Optional.empty());
  }

  /** Sets the phrase for the reference page. */
  Setting<T> describedAs(String text) {
    return new Setting<>(property, format, text, standard, otherwise, condition);
  }

  Setting<T> withDefault(T value) {
    return new Setting<>(
        property, format, meaning, Optional.of(value), format.write().apply(value), condition);
  }

  /** Describes a default that is not a literal value. */
  Setting<T> describeDefault(String text) {
    return new Setting<>(property, format, meaning, standard, text, condition);
  }

  /** Has an effect only if another setting has this value, or any value if it is empty. */
  Setting<T> onlyWith(Setting<?> other, String value) {
    return new Setting<>(
        property, format, meaning, standard, otherwise, Optional.of(new Condition(other, value)));
  }

  <S> Setting<S> as(SettingFormat<S> other) {
    return of(property, other).describedAs(meaning);
  }

  /** This setting for traces only; empty if it is not an OTLP setting for all signals. */
  public Optional<Setting<T>> ofTraces() {
    return ofSignals().findFirst();
  }

  /** This setting for each signal; empty if it is not an OTLP setting for all signals. */
  public Stream<Setting<T>> ofSignals() {
    return listOfSignals().stream();
  }

  /** Like {@link #ofSignals}, without loading streams at start. */
  List<Setting<T>> listOfSignals() {
    if (!property.startsWith(OTLP) || !signal().isEmpty()) {
      return List.of();
    }
    List<Setting<T>> all = new ArrayList<>();
    for (String signal : SIGNALS) {
      all.add(ofSignal(signal));
    }
    return all;
  }

  /** This setting for the signal of another one, or this one if that applies to all signals. */
  public Setting<T> like(Setting<?> other) {
    String signal = other.signal();
    return signal.isEmpty() ? this : ofSignal(signal);
  }

  Setting<T> ofSignal(String signal) {
    return of(OTLP + signal + property.substring(OTLP.length()), format).describedAs(meaning);
  }

  boolean isOtlp() {
    return property.startsWith(OTLP);
  }

  private String signal() {
    for (String signal : SIGNALS) {
      if (property.startsWith(OTLP + signal)) {
        return signal;
      }
    }
    return "";
  }

  /** The name as a system property: {@code otel.service.name}. */
  public String property() {
    return property;
  }

  /** The name as an environment variable: {@code OTEL_SERVICE_NAME}. */
  public String variable() {
    return variable(property);
  }

  static String variable(String property) {
    return property.toUpperCase(Locale.ROOT).replace('.', '_');
  }

  /** What the setting controls, as a phrase. */
  public String meaning() {
    return meaning;
  }

  /** The allowed values, phrased to follow "must be". */
  public String allowed() {
    return format.allowed();
  }

  /** The default: a literal value, a description, or empty. See {@link #hasStandard}. */
  public String otherwise() {
    return otherwise;
  }

  /** Whether {@link #otherwise} is a literal value. */
  public boolean hasStandard() {
    return standard.isPresent();
  }

  /** Whether the settings that this one depends on are set. */
  public boolean doesSomething(ConfigProperties settings) {
    return condition.isEmpty() || condition.get().holds(settings);
  }

  Optional<Condition> condition() {
    return condition;
  }

  /** Whether the setting has a value; blank counts as unset. */
  public boolean isGiven(ConfigProperties settings) {
    String value = settings.getString(property);
    return value != null && !value.isBlank();
  }

  /**
   * The value, or the default.
   *
   * @throws ConfigurationException if the value is invalid; the message names the allowed values
   */
  public T of(ConfigProperties settings) {
    return given(settings)
        .or(() -> standard)
        .orElseThrow(() -> new IllegalStateException(property + " has no default; use given()"));
  }

  /**
   * The value; empty if unset.
   *
   * @throws ConfigurationException if the value is invalid; the message names the allowed values
   */
  public Optional<T> given(ConfigProperties settings) {
    if (!isGiven(settings)) {
      return Optional.empty();
    }
    T value;
    try {
      value = format.read().apply(settings, property);
    } catch (ConfigurationException | IllegalArgumentException e) {
      throw invalid(settings, e);
    }
    if (!format.isValid().test(value)) {
      throw invalid(settings, null);
    }
    return Optional.of(value);
  }

  /** Normalizes letter case and spelling variants of a value. */
  String canonical(String value) {
    return format.canonical().apply(value);
  }

  /** The error message for a value; empty if it is valid. */
  Optional<String> error(String value) {
    try {
      given(DefaultConfigProperties.createFromMap(Map.of(property, value)));
      return Optional.empty();
    } catch (ConfigurationException e) {
      return Optional.of(e.getMessage());
    }
  }

  private ConfigurationException invalid(ConfigProperties settings, RuntimeException cause) {
    return new ConfigurationException(
        variable() + ": must be " + allowed() + ", got " + shown(settings.getString(property)),
        cause);
  }

  /** The value for logs and reports, with secrets masked. */
  public String shown(String value) {
    return format.masked().apply(value);
  }

  @Override
  public String toString() {
    return variable();
  }
}
