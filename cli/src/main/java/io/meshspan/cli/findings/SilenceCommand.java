package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.remote.QueryOptions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan silence}: adds, lists and removes the silences of a backend. */
@Command(
    name = "silence",
    header = "Keeps findings from alerting for a time.",
    description =
        "A silenced finding is still shown, but fires no alert. Nor do its consequences, unless they begin more than a minute later or are more severe."
            + " If it is open when the silence ends, it fires. Select findings with --kind, --subject and --cluster (or --mesh).",
    subcommands = {
      SilenceCommand.Add.class,
      SilenceCommand.ListAll.class,
      SilenceCommand.Remove.class
    },
    synopsisSubcommandLabel = "(add | list | remove)",
    footer = {
      "  meshspan silence add --subject node-3 --for 2h --comment \"new disk\"",
      "  meshspan silence add --kind slow-replica --subject \"batch-*\" --for 7d",
      "  meshspan silence add --cluster staging --until 08:00",
      "  meshspan silence list",
      "  meshspan silence remove 5f0c2a91"
    })
public final class SilenceCommand {
  private static final int MAX_ALERTING = 5;

  SilenceCommand() {}

  /** For example {@code 5f0c2a91 subject node-3, until 14:05:00: new disk}. */
  private static String describe(JsonNode silence) {
    String comment = silence.path("comment").asText();
    String author = silence.path("createdBy").asText();
    return Printable.line(
        "%s  %s, until %s%s%s"
            .formatted(
                silence.path("id").asText(),
                Stream.of("kind", "subject", "mesh")
                    .filter(field -> !silence.path(field).asText().isEmpty())
                    .map(
                        field ->
                            field.replace("mesh", "cluster") + " " + silence.path(field).asText())
                    .collect(Collectors.joining(", ")),
                FindingText.time(silence.path("until"), Clock.system(ZoneId.systemDefault())),
                author.isEmpty() ? "" : ", set by " + author,
                comment.isEmpty() ? "" : ": " + comment));
  }

  private static void print(CommandSpec command, String text) {
    command.commandLine().getOut().println(text);
  }

  @Command(
      name = "add",
      header = "Adds a silence.",
      description = "It mutes the findings that match all of --kind, --subject and --cluster.")
  static final class Add implements Runnable {
    @Spec private CommandSpec spec;

    @Mixin private QueryOptions query;

    @Option(
        names = "--kind",
        paramLabel = "KIND",
        description = "A kind of finding, such as slow-replica. silent includes kill and pause.")
    private String kind;

    @Option(
        names = "--subject",
        paramLabel = "NAME",
        description =
            "A node with its links, a service with its replicas, a link (a--b) or another subject."
                + " * stands for any text.")
    private String subject;

    @Mixin private ClusterOption cluster;

    @Option(names = "--for", paramLabel = "TIME", description = "How long, such as 30m, 2h or 7d.")
    private String duration;

    @Option(
        names = "--until",
        paramLabel = "TIME",
        converter = EndConverter.class,
        description = "The end in local time, such as 08:00 or 2030-01-31T08:00; or with a zone.")
    private Instant until;

    @Option(names = "--comment", paramLabel = "TEXT", description = "Why, for others to read.")
    private String comment;

    @Override
    public void run() {
      String mesh = cluster.name().orElse(null);
      if (kind == null && subject == null && mesh == null) {
        throw new ParameterException(
            spec.commandLine(), "specify what to silence with --kind, --subject or --cluster");
      }
      if ((duration == null) == (until == null)) {
        throw new ParameterException(
            spec.commandLine(), "specify either --for, such as 2h, or --until, such as 08:00");
      }
      ObjectNode request = JsonNodeFactory.instance.objectNode();
      request.put("kind", kind).put("subject", subject).put("mesh", mesh).put("comment", comment);
      request.put("for", duration).put("until", until == null ? null : until.toString());
      DiagnosisClient client = new DiagnosisClient(query.connect());
      JsonNode added = client.addSilence(request);
      print(spec, "Added " + describe(added));
      if (mesh != null && !mesh.strip().equals(added.path("mesh").asText())) {
        print(
            spec,
            Printable.line(
                "It applies to all of %s, which %s is part of."
                    .formatted(added.path("mesh").asText(), mesh)));
      }
      if (added.has("warning")) {
        spec.commandLine()
            .getErr()
            .println(Printable.line("Warning: " + added.get("warning").asText()));
      }
      List<JsonNode> open =
          client
              .findings(Optional.empty())
              .get("findings")
              .valueStream()
              .filter(each -> !each.hasNonNull("until"))
              .toList();
      if (!open.isEmpty()) {
        long silenced = open.stream().filter(each -> each.has("silencedBy")).count();
        print(spec, "Open findings that are silenced: " + silenced + " of " + open.size() + ".");
        open.stream()
            .filter(
                it -> !it.has("silencedBy") && !it.path("confidence").asText().equals("possible"))
            .limit(MAX_ALERTING)
            .forEach(each -> print(spec, "Still alerts: " + FindingText.label(each)));
      }
    }
  }

  @Command(name = "list", header = "Lists the silences that have not ended.")
  static final class ListAll implements Runnable {
    @Spec private CommandSpec spec;

    @Mixin private QueryOptions query;

    @Option(names = "--json", description = "Prints a list in JSON.")
    private boolean isJson;

    @Override
    public void run() {
      JsonNode silences = new DiagnosisClient(query.connect()).silences();
      if (isJson) {
        print(spec, Printable.json(silences.toPrettyString()));
      } else if (silences.isEmpty()) {
        print(spec, "No silences.");
      } else {
        silences.forEach(each -> print(spec, describe(each)));
      }
    }
  }

  @Command(name = "remove", header = "Ends a silence now.")
  static final class Remove implements Runnable {
    @Spec private CommandSpec spec;

    @Mixin private QueryOptions query;

    @Parameters(paramLabel = "ID", description = "As \"silence list\" shows it.")
    private String id;

    @Override
    public void run() {
      print(spec, "Removed " + describe(new DiagnosisClient(query.connect()).removeSilence(id)));
    }
  }
}
