package io.meshspan.mesh.process;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Values for options that the command line does not set. Each line is {@code name = value}, where
 * the name has no dashes; {@code #} outside quotes starts a comment. Paths are relative to the
 * file.
 */
public final class ConfigFile implements IDefaultValueProvider {
  private static final String UNIX = "unix:";
  private static final Pattern QUOTED_ENTRY =
      Pattern.compile("([^#=]*=\\s*(?:\"[^\"]*\"|'[^']*'))\\s*(?:#.*)?");

  private final CommandSpec command;
  private final Path file;
  private final Map<String, ArgSpec> options = new TreeMap<>();
  private final Map<ArgSpec, Setting> settings = new HashMap<>();
  private final Map<ArgSpec, String> places = new HashMap<>();

  private record Setting(String value, int line) {}

  /**
   * Reads a file.
   *
   * @throws ParameterException with file, line and name, if an entry is not valid
   */
  public ConfigFile(Path file, CommandSpec command) {
    this(file, read(file, command), command);
  }

  /** Parses the text of a file. */
  public ConfigFile(Path file, String text, CommandSpec command) {
    this.command = command;
    this.file = file;
    for (OptionSpec option : command.options()) {
      options.put(option.longestName().substring(2), option);
    }
    options.remove("config");
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = withoutComment(lines.get(i)).strip();
      if (!line.isEmpty()) {
        add(line, i + 1);
      }
    }
  }

  private static String withoutComment(String line) {
    Matcher quoted = QUOTED_ENTRY.matcher(line);
    return quoted.matches() ? quoted.group(1) : line.replaceFirst("(^|\\s)#.*", "");
  }

  private static String read(Path file, CommandSpec command) {
    String problem;
    try {
      return TextFile.readSettings(file);
    } catch (NoSuchFileException e) {
      problem = "there is no file " + file;
    } catch (NotTextException e) {
      problem = file + ": " + e.getMessage();
    } catch (IOException e) {
      problem = file + " cannot be read: " + e.getMessage();
    }
    throw new ParameterException(command.commandLine(), problem);
  }

  private void add(String line, int number) {
    String[] parts = line.split("=", 2);
    String name = parts[0].strip();
    if (parts.length < 2) {
      throw error(place(number) + "\"" + line + "\" is not of the form name = value");
    }
    if (!options.containsKey(name)) {
      String advice =
          NearestName.to(name, options.keySet())
              .map(nearest -> "did you mean " + nearest + "?")
              .orElse("valid names: " + String.join(", ", options.keySet()));
      throw error(place(number) + "unknown name \"" + name + "\"; " + advice);
    }
    String value = value(options.get(name), parts[1].strip());
    // The option parser would set the option to null.
    if (value.isEmpty() || value.equals(Option.NULL_VALUE)) {
      throw error(place(number) + name + " has no value");
    }
    Setting previous = settings.put(options.get(name), new Setting(value, number));
    if (previous != null) {
      throw error(place(number) + name + " is already set in line " + previous.line());
    }
  }

  /** Removes quotes, and the fraction of an integer that was saved as {@code 5.0}. */
  private static String value(ArgSpec option, String text) {
    String value = text.replaceFirst("^([\"'])(.*)\\1$", "$2");
    Class<?> type = option.auxiliaryTypes()[0];
    return type == int.class || type == Integer.class
        ? value.replaceFirst("\\.0{1,2}$", "")
        : value;
  }

  private String place(int line) {
    return file + ":" + line + ": ";
  }

  private ParameterException error(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  @Override
  public String defaultValue(ArgSpec option) {
    Setting setting = settings.get(option);
    places.put(option, setting == null ? file + ": " : place(setting.line()));
    if (setting == null) {
      return null;
    }
    String value = setting.value();
    try {
      if (value.startsWith(UNIX)) {
        return UNIX + file.resolveSibling(value.substring(UNIX.length()));
      }
      return option.type() == Path.class ? file.resolveSibling(value).toString() : value;
    } catch (InvalidPathException e) {
      throw error(
          place(setting.line())
              + "the path has a character that this system does not allow; remove it");
    }
  }

  /** The place of an option's value as a prefix for messages; empty if the command line sets it. */
  String placeOf(ArgSpec option) {
    return places.getOrDefault(option, "");
  }
}
