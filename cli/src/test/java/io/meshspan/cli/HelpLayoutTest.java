package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

final class HelpLayoutTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^(?:  |  -\\w, | {6}(?=--))([\\w-]{2,})(?=[= ])");

  /** The commands or options from this heading to the next. */
  private static List<String> under(String heading, String help) {
    String text = help.replace("\r", "");
    int start = text.indexOf("\n" + heading + ":\n");
    return namesIn(text.substring(start, text.indexOf("\n\n", start + 1)));
  }

  private static List<String> namesIn(String help) {
    return ROW.matcher(help).results().map(each -> each.group(1)).toList();
  }

  @Test
  void theDemosCommandsHaveTheirOwnHeading() {
    String help = CommandOutput.of("--help").out();

    assertThat(under("Trace your system", help)).containsExactly("up", "watch", "attach", "detach");
    assertThat(under("Demos", help)).containsExactly("demo", "fault", "load", "node", "identity");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up --help", "help up", "watch kafka --help"})
  void theOptionsOfABackendAreGrouped(String arguments) {
    String help = CommandOutput.of(arguments.split(" ", -1)).out();

    assertThat(under("Storage", help))
        .containsExactly("--data", "--in-memory", "--keep-for", "--keep-bytes", "--durability");
    assertThat(under("Single sign-on", help)).hasSize(11).allMatch(it -> it.startsWith("--sso-"));
    assertThat(under("Options", help)).contains("--port-offset", "--help");
  }

  @Test
  void groupingListsEachOptionOnce() {
    List<OptionSpec> options =
        new CommandLine(MeshspanCli.class).getSubcommands().get("up").getCommandSpec().options();

    assertThat(namesIn(CommandOutput.of("up", "--help").out().split("Examples:", 2)[0]))
        .filteredOn(name -> name.startsWith("--"))
        .containsExactlyInAnyOrderElementsOf(
            options.stream().map(OptionSpec::longestName).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"up -V", "status -V", "silence list -V", "fault list -V"})
  void everyCommandPrintsTheVersion(String arguments) {
    assertThat(CommandOutput.of(arguments.split(" ", -1)).out()).contains(" on Java ");
  }
}
