package io.meshspan.diagnosis.settings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Splits a settings file into its section {@code rules}, which is YAML, and the other lines, whose
 * syntax is more lenient. Both keep their line numbers.
 */
record RulesSection(String yaml, String otherLines) {
  static final String KEY = "rules";

  private static final Pattern LINE =
      Pattern.compile("(\\s*+)[\"']?(\\w[\\w .-]*+)[\"']?\\s*+[:=]");

  static RulesSection of(String text) {
    StringBuilder yaml = new StringBuilder();
    StringBuilder other = new StringBuilder();
    int indent = -1; // of the section's key, while in the section
    for (String line : text.lines().toList()) {
      Matcher key = LINE.matcher(line);
      if (key.lookingAt() && (indent < 0 || key.end(1) <= indent)) {
        indent = Spelling.letters(key.group(2)).equals(KEY) ? key.end(1) : -1;
      }
      (indent < 0 || line.strip().equals("---") ? other : yaml).append(line.stripTrailing());
      yaml.append('\n');
      other.append('\n');
    }
    return new RulesSection(yaml.toString().stripTrailing(), other.toString());
  }

  /** Returns empty if the file has no such section. */
  Optional<YamlMapping> parse(Spelling spelling) {
    try {
      return new Compose(LoadSettings.builder().build())
          .composeString(yaml)
          .map(root -> new YamlMapping(root, List.of(KEY), spelling));
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(Mark::getLine).orElse(0) + 1;
      int start = e.getContextMark().map(mark -> mark.getLine() + 1).orElse(line);
      throw invalid(
          line, e.getProblem() + (start == line ? "" : ", in what begins in line " + start));
    } catch (ReaderException e) {
      throw invalid(lineAt(yaml.indexOf(e.getCodePoint())), e.getMessage());
    } catch (YamlEngineException | IllegalArgumentException | StackOverflowError e) {
      throw invalid(
          lineAt(yaml.length() - yaml.stripLeading().length()),
          Objects.toString(e.getMessage(), "nested too deeply"));
    }
  }

  private int lineAt(int index) {
    return 1 + (int) yaml.chars().limit(Math.max(0, index)).filter(each -> each == '\n').count();
  }

  private static InvalidSettingsException invalid(int line, String problem) {
    return new InvalidSettingsException(
        line,
        "invalid YAML ("
            + problem
            + "); align keys with spaces, and put straight quotes around a text"
            + " that has a colon or begins with { or *");
  }
}
