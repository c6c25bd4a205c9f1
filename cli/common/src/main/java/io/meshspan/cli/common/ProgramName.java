package io.meshspan.cli.common;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The name by which the program was started, so that commands in messages can be copied. */
public final class ProgramName {
  private static final String NAME = "meshspan";

  // Neither "meshspan:" before a message nor a part of a path.
  private static final Pattern IN_TEXT = Pattern.compile("(?<![\\w./-])" + NAME + "(?= [a-z])");

  private ProgramName() {}

  /** A command line to show to the user, such as {@code ./meshspan up}. */
  public static String commandLine(String arguments) {
    return name() + " " + arguments;
  }

  /** Replaces the name in the help texts of a command and its subcommands. */
  public static void replaceIn(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.description(replaceIn(usage.description()));
    usage.footer(replaceIn(usage.footer()));
    command.getSubcommands().values().forEach(ProgramName::replaceIn);
  }

  private static String[] replaceIn(String... lines) {
    String name = Matcher.quoteReplacement(name());
    return Stream.of(lines)
        .map(line -> IN_TEXT.matcher(line).replaceAll(name))
        .toArray(String[]::new);
  }

  private static String name() {
    String typed = System.getProperty("meshspan.command"); // set by the launch scripts
    if (typed != null && !typed.isBlank()) {
      return quoted(typed);
    }
    String jar = System.getProperty("java.class.path", ""); // only the jar, if started with -jar
    return jar.endsWith(".jar") && !jar.contains(File.pathSeparator)
        ? "java -jar " + quoted(jar)
        : NAME;
  }

  private static String quoted(String word) {
    return word.contains(" ") ? '"' + word + '"' : word;
  }
}
