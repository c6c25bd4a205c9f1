package io.meshspan.sdk;

import io.meshspan.sdk.export.Target;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.settings.Topic;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration that {@link MeshspanSdk} would start with in this environment, determined by
 * the same code but without sending anything. Secrets are masked. Immutable.
 *
 * @param state whether applications would be traced
 * @param reason why not; empty if they would
 * @param destinations the exporters and their endpoints
 * @param values the settings in force
 * @param doubts a message for each setting that is invalid, unknown or has no effect
 */
public record Configuration(
    State state,
    String reason,
    List<Destination> destinations,
    List<Value> values,
    List<String> doubts) {
  private static final String STANDARD = "standard";
  private static final Pattern VAGUE =
      Pattern.compile("Unexpected configuration error|Error configuring [^:]*");

  public enum State {
    /** Tracing is on. */
    ON,
    /** Tracing is turned off by a setting. */
    OFF,
    /** Tracing is off because a setting is invalid. */
    MISTAKEN
  }

  /**
   * An exporter and its endpoint.
   *
   * @param exporter its name in {@code OTEL_TRACES_EXPORTER}
   * @param endpoint empty if it has none
   */
  public record Destination(String exporter, String endpoint) {}

  /**
   * A setting in force.
   *
   * @param topic the section of the settings reference
   * @param setting the name of the environment variable
   * @param value the value, with secrets masked
   * @param origin {@code environment}, {@code system property}, the name of the setting that it was
   *     derived from, or {@code standard} for a default
   */
  public record Value(String topic, String setting, String value, String origin) {
    /** Whether the value is the default. */
    public boolean isStandard() {
      return origin.equals(STANDARD);
    }
  }

  /** Copies the lists. */
  public Configuration {
    destinations = List.copyOf(destinations);
    values = List.copyOf(values);
    doubts = List.copyOf(doubts);
  }

  /** Determines the configuration of this process. Blocks briefly. */
  public static Configuration ofThisProcess() {
    Environment environment = Environment.ofThisProcess();
    SettingsReport report = new SettingsReport();
    Optional<String> file = environment.value(Settings.CONFIG_FILE);
    List<Target> targets = List.of();
    String reason = "";
    State state = State.ON;
    try {
      targets = Pipeline.dryRun(report);
      if (targets.isEmpty() && file.isEmpty()) {
        state = State.OFF;
        reason = whyOff(report);
      }
    } catch (ConfigurationException | IllegalArgumentException e) {
      state = State.MISTAKEN;
      reason = reason(e);
    }
    List<String> doubts = new ArrayList<>(environment.misspelt());
    doubts.addAll(environment.unknown());
    report.remarks().forEach(remark -> doubts.add(remark.text()));
    file.ifPresent(path -> doubts.addAll(environment.voidBy(Settings.CONFIG_FILE)));
    report.settings().map(environment::doubts).ifPresent(doubts::addAll);
    doubts.remove(reason);
    List<Value> values =
        file.map(path -> List.of(configurationFile(path, environment)))
            .or(() -> report.settings().map(all -> values(all, environment, report)))
            .orElse(List.of());
    return new Configuration(
        state, reason, targets.stream().map(Configuration::destination).toList(), values, doubts);
  }

  private static Value configurationFile(String path, Environment environment) {
    Setting<?> setting = Settings.CONFIG_FILE;
    return new Value(
        Catalogue.topics().get(0).title(),
        setting.variable(),
        path,
        environment.whoSays(setting.property()).orElse(STANDARD));
  }

  private static Destination destination(Target target) {
    return new Destination(target.name(), Settings.OTLP_ENDPOINT.shown(target.endpoint()));
  }

  /**
   * The error message without a final full stop and without passwords. For some errors
   * OpenTelemetry gives the reason only in the cause.
   */
  static String reason(RuntimeException error) {
    String reason = withoutFullStop(String.valueOf(error.getMessage()));
    for (Throwable cause = error.getCause();
        cause != null && VAGUE.matcher(reason).matches();
        cause = cause.getCause()) {
      String more = withoutFullStop(String.valueOf(cause.getMessage()));
      reason = reason.contains(more) ? reason : reason + ": " + more;
    }
    return Settings.OTLP_ENDPOINT.shown(reason);
  }

  static String reasonWithRemedy(RuntimeException error) {
    return reason(error) + ". Correct or remove that setting and start again";
  }

  private static String withoutFullStop(String sentence) {
    return sentence.replaceFirst("[.\\s]+$", "");
  }

  static String whyOff(SettingsReport report) {
    boolean isDisabled =
        report.settings().map(Settings.DISABLED::of).filter("true"::equals).isPresent();
    return isDisabled
        ? Settings.DISABLED + " is true"
        : Settings.EXPORTERS + " selects no exporter";
  }

  private static List<Value> values(
      ConfigProperties inForce, Environment environment, SettingsReport report) {
    List<Value> values = new ArrayList<>();
    for (Topic topic : Catalogue.topics()) {
      for (Setting<?> setting : settings(topic)) {
        value(setting, inForce)
            .map(
                text ->
                    new Value(
                        topic.title(),
                        setting.variable(),
                        text,
                        origin(setting, text, environment, report)))
            .ifPresent(values::add);
      }
    }
    return values;
  }

  /** Includes the variants of OTLP settings for traces only. */
  private static List<Setting<?>> settings(Topic topic) {
    Set<String> listed =
        topic.settings().stream().map(Setting::property).collect(Collectors.toSet());
    return topic.settings().stream()
        .<Setting<?>>flatMap(
            setting ->
                Stream.concat(
                    Stream.of(setting),
                    setting.ofTraces().filter(it -> !listed.contains(it.property())).stream()))
        .toList();
  }

  private static Optional<String> value(Setting<?> setting, ConfigProperties inForce) {
    if (setting.isGiven(inForce)) {
      return Optional.of(setting.shown(inForce.getString(setting.property(), "")));
    }
    return setting.hasStandard() && setting.doesSomething(inForce)
        ? Optional.of(setting.otherwise())
        : Optional.empty();
  }

  private static String origin(
      Setting<?> setting, String value, Environment environment, SettingsReport report) {
    return report
        .origin(setting.property())
        .or(() -> environment.whoSays(setting.property()))
        .orElse(value.equals(setting.otherwise()) ? STANDARD : "an extension on the class path");
  }
}
