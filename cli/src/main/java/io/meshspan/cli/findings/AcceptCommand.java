package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.remote.QueryOptions;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan accept}: closes an incident as the new normal. */
@Command(
    name = "accept",
    header = "Closes an incident, and accepts its level as the new normal.",
    description =
        "It applies to findings that deviate from a learned baseline, such as a slower route, and to unverified ones. A further worsening alerts again.",
    footer = {"  meshspan accept 7", "  meshspan accept 7 --by \"Ada Lovelace\""})
public final class AcceptCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Mixin private QueryOptions query;

  @Parameters(paramLabel = "INCIDENT", description = "Its number, as at the end of its link.")
  private String incident;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description = "Who accepts it. Default: the user of single sign-on, or else of this shell.")
  private String by;

  AcceptCommand() {}

  @Override
  public void run() {
    ObjectNode request = JsonNodeFactory.instance.objectNode().put("incident", incident);
    request.put("by", by).put("defaultBy", System.getProperty("user.name"));
    JsonNode answer = new DiagnosisClient(query.connect()).accept(request);
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        Printable.line(
            "Accepted by %s, in incident %s:"
                .formatted(answer.path("acceptedBy").asText(), answer.path("incident").asText())));
    answer.path("accepted").forEach(each -> out.println("  " + FindingText.label(each)));
    answer
        .path("stillOpen")
        .forEach(each -> out.println("Still open, without a baseline: " + FindingText.label(each)));
  }
}
