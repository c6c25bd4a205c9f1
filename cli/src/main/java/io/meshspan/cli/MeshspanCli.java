package io.meshspan.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.cli.attach.AttachCommand;
import io.meshspan.cli.attach.DetachCommand;
import io.meshspan.cli.check.CheckCommand;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.config.ConfigCommand;
import io.meshspan.cli.family.GenerateCommand;
import io.meshspan.cli.family.LintCommand;
import io.meshspan.cli.findings.AcceptCommand;
import io.meshspan.cli.findings.ChangesCommand;
import io.meshspan.cli.findings.DiagramCommand;
import io.meshspan.cli.findings.FindingsCommand;
import io.meshspan.cli.findings.ForgetCommand;
import io.meshspan.cli.findings.SilenceCommand;
import io.meshspan.cli.findings.StatusCommand;
import io.meshspan.cli.mcp.McpCommand;
import io.meshspan.cli.transfer.ExportCommand;
import io.meshspan.cli.transfer.ImportCommand;
import io.meshspan.cli.up.UpCommand;
import io.meshspan.cli.watch.WatchCommand;
import io.meshspan.demo.launcher.DemoCommand;
import io.meshspan.demo.launcher.FaultCommand;
import io.meshspan.demo.launcher.IdentityCommand;
import io.meshspan.demo.launcher.NodeCommand;
import io.meshspan.demo.load.LoadCommand;
import io.meshspan.log.text.AsciiLocale;
import java.io.File;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code meshspan} command; {@code --help} is its manual. */
@Command(
    name = "meshspan",
    description = "Distributed tracing for decentralized, self-healing systems on the JVM.",
    modelTransformer = HelpLayout.class,
    subcommands = {
      UpCommand.class,
      WatchCommand.class,
      AttachCommand.class,
      DetachCommand.class,
      StatusCommand.class,
      FindingsCommand.class,
      ChangesCommand.class,
      DiagramCommand.class,
      SilenceCommand.class,
      AcceptCommand.class,
      ForgetCommand.class,
      McpCommand.class,
      CheckCommand.class,
      ConfigCommand.class,
      GenerateCommand.class,
      LintCommand.class,
      ExportCommand.class,
      ImportCommand.class,
      DemoCommand.class,
      FaultCommand.class,
      LoadCommand.class,
      NodeCommand.class,
      IdentityCommand.class,
      CommandLine.HelpCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "  meshspan demo                      starts a mesh of five nodes and the web UI",
      "  meshspan fault start kill leader   in another terminal: triggers an election",
      "  meshspan up                        starts the backend for your application",
      "  meshspan help up                   explains the options of a command"
    })
public final class MeshspanCli {
  /** The user and password of a URL, or a password in its query. */
  private static final Pattern URL_PASSWORD =
      Pattern.compile("(?<=://)\\S*(?=@)|(?<=[?&]password=)[^\\s&']*");

  MeshspanCli() {}

  /** Exit codes: 0 success, 1 failure, 2 invalid command line. */
  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  static int run(String... arguments) {
    boolean printsUtf8 = AsciiLocale.printUtf8();
    if (printsUtf8) {
      System.setProperty("meshspan.log.charset", UTF_8.name()); // for logback.xml
    }
    // Otherwise picocli loads these classes, and looks up their methods for each command.
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    CommandLine commands = commandsFor(List.of(arguments));
    if (printsUtf8) {
      commands.setOut(new PrintWriter(System.out, true, UTF_8));
      commands.setErr(new PrintWriter(System.err, true, UTF_8));
    }
    commands.setParameterExceptionHandler(MeshspanCli::reportInvalid);
    commands.setExecutionExceptionHandler(MeshspanCli::reportFailure);
    commands.setUsageHelpAutoWidth(false);
    ProgramName.replaceIn(commands);
    commands.setExecutionStrategy(MeshspanCli::execute);
    return commands.execute(arguments);
  }

  /**
   * The launcher archives the classes of a command only if it has not failed before loading them.
   */
  private static int execute(CommandLine.ParseResult parsed) {
    int exitCode = new CommandLine.RunLast().execute(parsed);
    String folder = System.getProperty("meshspan.class-data");
    var unused = folder != null && new File(folder, "complete").mkdir();
    return exitCode;
  }

  /** Reading a command's options is slow, so those that the arguments do not name get none. */
  private static CommandLine commandsFor(List<String> arguments) {
    Command all = MeshspanCli.class.getAnnotation(Command.class);
    CommandSpec root = describe(all);
    root.usageMessage().synopsisSubcommandLabel(all.synopsisSubcommandLabel());
    boolean hasArgumentFile = arguments.stream().anyMatch(it -> it.startsWith("@"));
    List<Class<?>> types = List.of(all.subcommands());
    Optional<Class<?>> first =
        types.stream()
            .filter(it -> it != CommandLine.HelpCommand.class)
            .filter(it -> arguments.indexOf(it.getAnnotation(Command.class).name()) == 0)
            .findFirst();
    for (Class<?> type : first.isPresent() ? List.of(first.get()) : types) {
      Command command = type.getAnnotation(Command.class);
      boolean isNamed = hasArgumentFile || arguments.contains(command.name());
      root.addSubcommand(command.name(), new CommandLine(isNamed ? type : describe(command)));
    }
    return new CommandLine(new HelpLayout().transform(root));
  }

  private static CommandSpec describe(Command command) {
    CommandSpec spec = CommandSpec.create().name(command.name()).helpCommand(command.helpCommand());
    spec.usageMessage()
        .header(command.header())
        .description(command.description())
        .footer(command.footer())
        .hidden(command.hidden());
    return spec;
  }

  private static int reportInvalid(ParameterException e, String[] arguments) {
    CommandLine command = e.getCommandLine();
    String help = command.getCommandSpec().qualifiedName() + " --help";
    String hint = ProgramName.commandLine(help.substring(help.indexOf(' ') + 1));
    print(command, URL_PASSWORD.matcher(message(e)).replaceAll("***") + " (see " + hint + ")");
    return CommandLine.ExitCode.USAGE;
  }

  private static String message(ParameterException e) {
    String message = e.getMessage().lines().findFirst().orElse("invalid command line");
    Set<String> commands = e.getCommandLine().getSubcommands().keySet();
    if (!(e instanceof UnmatchedArgumentException unmatched)) {
      return message.equals("Missing required subcommand")
          ? "missing command: " + String.join(", ", commands).replaceFirst(", (\\w+)$", " or $1")
          : message;
    }
    String word = unmatched.getUnmatched().get(0);
    for (String each : unmatched.getUnmatched()) {
      if (each.matches("-[\\w-]*pass.*")) { // a password follows it
        message = "Unknown option: '" + each.split("=", 2)[0] + "'";
        break;
      }
    }
    if (!commands.isEmpty() && !unmatched.isUnknownOption()) {
      return "unknown command \""
          + word
          + "\""
          + NearestName.to(word, commands).map(name -> "; did you mean " + name + "?").orElse("");
    }
    List<String> suggestions = unmatched.getSuggestions();
    return suggestions.isEmpty()
        ? message
        : message + "; did you mean " + String.join(" or ", suggestions) + "?";
  }

  private static int reportFailure(
      Exception e, CommandLine command, CommandLine.ParseResult parsed) {
    print(command, e.getMessage() == null ? e.toString() : e.getMessage());
    return CommandLine.ExitCode.SOFTWARE;
  }

  private static void print(CommandLine command, String message) {
    // Messages quote files and the responses of servers.
    ("meshspan: " + message).lines().map(Printable::line).forEach(command.getErr()::println);
  }
}
