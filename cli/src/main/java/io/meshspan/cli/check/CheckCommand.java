package io.meshspan.cli.check;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.attach.AgentProcess;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.cli.family.FamiliesOption;
import io.meshspan.cli.findings.SettingsOption;
import io.meshspan.cli.remote.RemoteOptions;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.RuleSettings;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan check}: whether a backend accepts spans, or your YAML files are valid. */
@Command(
    name = "check",
    header = "Checks whether a backend accepts spans, or your YAML files are valid.",
    description = {
      "Tests host name, connection, TLS, protocol and token, and sends one span of the service"
          + " \"meshspan-check\". With --query, it reads the span back. If a step fails, it says"
          + " what to do, and the exit code is 1.",
      "With --families or --diagnosis-settings, it checks those files instead. It prints each mistake"
          + " with its line, also in a rule that is valid but cannot fire; the exit code is then 1."
    },
    footer = {
      "  meshspan check http://localhost:4317",
      "  meshspan check http://localhost:4318 --query http://localhost:16686",
      "  meshspan check https://backend:4317 --token-file token --ca-cert ca.pem",
      "  meshspan check udp://localhost:6831 --query http://localhost:16686",
      "  meshspan check --profile shop.yaml",
      "  meshspan check --profile raft.yaml --class-path lib",
      "  meshspan check --families families --diagnosis-settings diagnosis.yaml"
    })
public final class CheckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "ENDPOINT",
      arity = "0..1",
      description = {
        "Address to send spans to:",
        "http://HOST:PORT, https://HOST:PORT, udp://HOST:PORT"
      })
  private URI endpoint;

  @Option(
      names = "--protocol",
      paramLabel = "NAME",
      description =
          "grpc or http (both OTLP), zipkin, jaeger or jaeger-udp (default: by port and path, else"
              + " grpc).")
  private String protocol;

  @Option(
      names = "--query",
      paramLabel = "URL",
      description = {
        "Query API of the backend, to read the span back:",
        "http://localhost:16686 for Meshspan and Jaeger,",
        "http://localhost:3200 for Tempo."
      })
  private URI query;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = DurationConverter.class,
      description = "Time limit for each response (default: 10s).")
  private Duration timeout;

  @Option(names = "--json", description = "Prints JSON.")
  private boolean isJson;

  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description =
          "Checks a profile for the agent instead of a backend. Prints each mistake with its line;"
              + " the exit code is then 1. Can be repeated.")
  private List<String> profiles = new ArrayList<>();

  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      description =
          "With --profile, tries the hooks' paths on these jars and folders. A folder includes the"
              + " jars below it.")
  private String classPath;

  @Mixin private FamiliesOption families;
  @Mixin private SettingsOption settings;
  @Mixin private RemoteOptions remote;

  CheckCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    if (!profiles.isEmpty()) {
      return checkProfiles();
    }
    if (classPath != null) {
      throw invalid("--class-path needs --profile FILE");
    }
    if (families.isSet() || settings.isSet()) {
      return checkRules();
    }
    if (endpoint == null) {
      throw invalid(
          "specify an ENDPOINT such as http://localhost:4317, or --profile, --families or --diagnosis-settings");
    }
    CheckTarget target = target();
    if (query != null) {
      checkAddress("--query", query, List.of("http", "https"));
    }
    PrintWriter out = spec.commandLine().getOut();
    if (!isJson) {
      out.printf("%s, %s%n", endpoint, target.protocol());
    }
    List<CheckStep> steps =
        BackendCheck.run(target, Optional.ofNullable(query), isJson ? step -> {} : this::print);
    boolean isOk = steps.stream().noneMatch(step -> step.state() == CheckStep.State.FAILED);
    if (isJson) {
      out.println(json(target, steps, isOk));
    }
    out.flush();
    return isOk ? 0 : 1;
  }

  private int checkProfiles() throws InterruptedException {
    if (Set.copyOf(spec.commandLine().getParseResult().matchedArgs()).size()
        > (classPath == null ? 1 : 2)) {
      throw invalid(
          "--profile takes no ENDPOINT and no other option except --class-path; repeat it for each file");
    }
    return AgentProcess.checkProfiles(profiles, Optional.ofNullable(classPath));
  }

  private int checkRules() {
    int given = (families.isSet() ? 1 : 0) + (settings.isSet() ? 1 : 0);
    if (spec.commandLine().getParseResult().matchedArgs().size() > given) {
      throw invalid("--families and --diagnosis-settings take no ENDPOINT and no other option");
    }
    RuleSettings rules = settings.read(families.read().kinds()).current().rules();
    if (families.hasWarnings() || !rules.warnings().isEmpty()) {
      return 1;
    }
    int count =
        rules.registered().with(rules.ownKinds()).byName().size()
            - FindingKinds.ofBuild().byName().size();
    spec.commandLine()
        .getOut()
        .println("ok, " + count + (count == 1 ? " rule" : " rules") + " of your own");
    return 0;
  }

  private CheckTarget target() {
    checkAddress("ENDPOINT", endpoint, List.of("http", "https", "udp"));
    SpanProtocol chosen =
        protocol == null
            ? SpanProtocol.of(endpoint).orElse(SpanProtocol.GRPC)
            : SpanProtocol.named(protocol)
                .orElseThrow(
                    () ->
                        invalid(
                            "--protocol: must be "
                                + String.join(", ", SpanProtocol.names())
                                + ", not \""
                                + protocol
                                + "\""));
    if ("udp".equals(endpoint.getScheme()) != (chosen == SpanProtocol.JAEGER_UDP)) {
      throw invalid("udp:// addresses need --protocol jaeger-udp, and the other way round");
    }
    return new CheckTarget(endpoint, chosen, remote.token(), remote.trust(), timeout);
  }

  private void checkAddress(String what, URI address, List<String> schemes) {
    if (address.getHost() == null || !schemes.contains(address.getScheme())) {
      throw invalid(what + ": \"" + address + "\" is not an address like http://localhost:4317");
    }
  }

  private ParameterException invalid(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private void print(CheckStep step) {
    String mark =
        switch (step.state()) {
          case OK -> "ok";
          case FAILED -> "FAILED";
          case UNKNOWN -> "?";
        };
    PrintWriter out = spec.commandLine().getOut();
    out.printf("  %-7s %-11s %s%n", mark, step.name(), step.text());
    out.flush();
  }

  private String json(CheckTarget target, List<CheckStep> steps, boolean isOk) {
    ObjectNode root = new JsonMapper().createObjectNode();
    root.put("endpoint", endpoint.toString());
    root.put("protocol", target.protocol().option());
    root.put("ok", isOk);
    ArrayNode all = root.putArray("steps");
    for (CheckStep step : steps) {
      all.addObject()
          .put("name", step.name())
          .put("state", step.state().name().toLowerCase(Locale.ROOT))
          .put("text", step.text());
    }
    return root.toPrettyString();
  }
}
