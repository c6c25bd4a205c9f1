package io.meshspan.cli.up;

import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.SecretFile;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.diagnosis.finding.Confidence;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Options for the receivers of alerts. Their values may be secrets, and are never printed. */
final class AlertOptions {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_]\\w*)}");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--alertmanager",
      paramLabel = "URL",
      description =
          "Sends incidents as alerts to this Alertmanager, such as http://localhost:9093;"
              + " repeatable.")
  private List<String> alertmanagers = new ArrayList<>();

  @Option(
      names = "--alertmanager-confidence",
      paramLabel = "LEVEL",
      split = ",",
      converter = ConfidenceConverter.class,
      description =
          "Confidence at which an alert fires: likely (default), very-likely or certain. Each"
              + " level of several has its own alert, with the label min_confidence.")
  private List<Confidence> alertmanagerConfidences = new ArrayList<>();

  @Option(
      names = "--alertmanager-header",
      paramLabel = "HEADER",
      description = "As --webhook-header.")
  private List<String> alertmanagerHeaders = new ArrayList<>();

  @Option(
      names = "--alertmanager-header-file",
      paramLabel = "FILE",
      description = "As --webhook-header-file.")
  private Path alertmanagerHeaderFile;

  @Option(
      names = "--webhook",
      paramLabel = "URL",
      description =
          "Posts incidents to this address when they begin, change and end, as Alertmanager posts"
              + " to its webhooks, with a text for Slack.")
  private String webhook;

  @Option(
      names = "--webhook-confidence",
      paramLabel = "LEVEL",
      converter = ConfidenceConverter.class,
      description = "Confidence at which an incident is posted (default: likely).")
  private Confidence webhookConfidence;

  @Option(
      names = "--webhook-header",
      paramLabel = "HEADER",
      description =
          "A header as \"Name: value\"; repeatable. Here and in the URL, $${NAME} stands for an"
              + " environment variable.")
  private List<String> webhookHeaders = new ArrayList<>();

  @Option(
      names = "--webhook-header-file",
      paramLabel = "FILE",
      description = "File with a header in each line. Other users must not be able to read it.")
  private Path webhookHeaderFile;

  @Option(
      names = "--external-url",
      paramLabel = "URL",
      description =
          "Address at which people open the web UI, for the links in alerts (default: the address"
              + " that the backend listens on).")
  private String externalUrl;

  AlertOptions() {}

  AlertingConfig config(Map<String, String> environment) {
    requireReceiver("--webhook", webhook != null);
    requireReceiver("--alertmanager", !alertmanagers.isEmpty());
    Optional<AlertTarget> hook =
        Optional.ofNullable(webhook)
            .map(url -> target("--webhook", url, webhookHeaders, webhookHeaderFile, environment));
    if (hook.filter(AlertTarget::isAlertmanagerApi).isPresent()) {
      throw invalid(
          "--webhook: this is the address of Alertmanager's API, which takes another format; specify it with --alertmanager");
    }
    return new AlertingConfig(
        hook,
        webhookConfidence == null ? Confidence.LIKELY : webhookConfidence,
        alertmanagers.stream()
            .distinct()
            .map(
                url ->
                    target(
                        "--alertmanager",
                        url,
                        alertmanagerHeaders,
                        alertmanagerHeaderFile,
                        environment))
            .toList(),
        alertmanagerConfidences.isEmpty()
            ? Set.of(Confidence.LIKELY)
            : Set.copyOf(alertmanagerConfidences),
        Optional.ofNullable(externalUrl).map(this::page));
  }

  private void requireReceiver(String option, boolean isSet) {
    for (String suffix : List.of("-confidence", "-header", "-header-file")) {
      if (!isSet && command.commandLine().getParseResult().hasMatchedOption(option + suffix)) {
        throw invalid(option + suffix + " needs " + option + " URL");
      }
    }
  }

  private AlertTarget target(
      String option, String url, List<String> headers, Path file, Map<String, String> environment) {
    AlertTarget target = checked(option, () -> AlertTarget.of(expand(url, environment)));
    for (String each : headers) {
      AlertTarget before = target;
      target = checked(option + "-header", () -> before.withHeader(expand(each, environment)));
    }
    return file == null ? target : withHeaders(target, option + "-header-file", file);
  }

  private AlertTarget withHeaders(AlertTarget plain, String option, Path file) {
    List<String> lines;
    try {
      lines = SecretFile.readSecret(option, file).lines().toList();
    } catch (AccessException e) {
      throw invalid(e.getMessage());
    }
    AlertTarget target = plain;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      AlertTarget before = target;
      if (!line.isEmpty() && !line.startsWith("#")) {
        target = checked(option + ": " + file + ": line " + (i + 1), () -> before.withHeader(line));
      }
    }
    if (target.equals(plain)) {
      throw invalid(option + ": " + file + " has no header; write \"Name: value\" into it");
    }
    return target;
  }

  static String expand(String text, Map<String, String> environment) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            variable -> {
              String value = environment.getOrDefault(variable.group(1), "").strip();
              if (value.isEmpty()) {
                throw new IllegalArgumentException(
                    "the environment variable " + variable.group(1) + " is not set; export it");
              }
              return Matcher.quoteReplacement(value);
            });
  }

  private AlertTarget checked(String where, Supplier<AlertTarget> target) {
    try {
      return target.get();
    } catch (IllegalArgumentException e) {
      throw invalid(where + ": " + e.getMessage());
    }
  }

  private URI page(String url) {
    String problem =
        "--external-url: specify an address like https://meshspan.example, without user, password or query";
    if (!url.matches("https?://[^/?#@]+(/[^?#]*)?")) {
      throw invalid(problem);
    }
    try {
      return new URI(url);
    } catch (URISyntaxException e) {
      throw invalid(problem);
    }
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  static final class ConfidenceConverter implements ITypeConverter<Confidence> {
    @Override
    public Confidence convert(String text) {
      String words = text.strip().toLowerCase(Locale.ROOT).replaceAll("[-_]", " ");
      return Stream.of(Confidence.values())
          .filter(each -> each != Confidence.POSSIBLE && each.text().equals(words))
          .findFirst()
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "\"" + text + "\" is not likely, very-likely or certain"));
    }
  }
}
