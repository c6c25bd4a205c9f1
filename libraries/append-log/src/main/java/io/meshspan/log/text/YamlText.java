package io.meshspan.log.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Parses YAML into a tree that is safe to walk: its size and depth are limited, also with its
 * aliases expanded. Needs {@code snakeyaml-engine}, an optional dependency.
 */
public final class YamlText {
  // The limits are several times what the largest built-in family needs.
  private static final int MAX_CHARS = 1_000_000;
  private static final int MAX_DEPTH = 32;

  /** YAML takes these for letters, so one at the edge of a key or value would become part of it. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "(?m)^[^#\\r\\n]*?((?<![^\\s:,\\[{-])X|X(?![^\\s,\\]}]))"
              .replace("X", "[\\xA0\\x{202F}\\x{200B}\\x{2060}\\x{FEFF}]"));

  /** The most keys and values in a file. */
  public static final int MAX_NODES = 50_000;

  /** Text that is no YAML, or exceeds a limit. Lines and columns count from 1. */
  public static final class InvalidException extends RuntimeException {
    public final int line;
    public final int column;
    public final String advice;

    private InvalidException(int line, int column, String problem, String advice) {
      super(problem);
      this.line = line;
      this.column = column;
      this.advice = advice;
    }
  }

  private final String subject;
  private int chars;
  private int nodes;

  private YamlText(String subject) {
    this.subject = subject;
  }

  /**
   * Returns the root, or empty if the text has only comments.
   *
   * @throws InvalidException at the first mistake
   */
  public static Optional<Node> parse(String text) {
    if (text.length() > MAX_CHARS) {
      throw at(text, MAX_CHARS, exceeds("the file", MAX_CHARS, "characters"), "shorten it");
    }
    Matcher invisible = INVISIBLE.matcher(text);
    if (invisible.find()) {
      throw at(text, invisible.start(1), "found a no-break or zero-width space", "retype the line");
    }
    // With a smaller buffer, a long value takes quadratic time.
    LoadSettings settings =
        LoadSettings.builder()
            .setBufferSize(text.length() + 1)
            .setMaxAliasesForCollections(MAX_NODES)
            .build();
    try {
      Optional<Node> root =
          new Composer(settings, new LimitedParser(settings, text)).getSingleNode();
      root.ifPresent(node -> new YamlText("with its aliases expanded, the file").walk(node, 1));
      return root;
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(Mark::getLine).orElse(0);
      int start = e.getContextMark().map(Mark::getLine).orElse(line);
      String context = start == line ? "" : ", in what begins in line " + (start + 1);
      throw at(
          e.getProblemMark(),
          "invalid YAML (" + e.getProblem() + context + ")",
          "align keys with spaces, and put straight quotes around a text that has a colon or"
              + " begins with { or *; within braces, also around one that has a comma or brackets");
    } catch (YamlEngineException | IllegalArgumentException e) {
      int index =
          e instanceof ReaderException bad
              ? text.indexOf(bad.getCodePoint())
              : text.length() - text.stripLeading().length();
      throw at(text, index, "invalid YAML (" + e.getMessage() + ")", "fix the syntax");
    }
  }

  /** Stops before the tree fills the heap, or the composer's recursion the stack. */
  private static final class LimitedParser extends ParserImpl {
    private final YamlText counts = new YamlText("the file");
    private int depth;

    LimitedParser(LoadSettings settings, String text) {
      super(settings, new StreamReader(settings, text));
    }

    @Override
    public Event next() {
      Event event = super.next();
      if (event instanceof NodeEvent) {
        counts.add(event.getStartMark(), depth + 1, 0);
      }
      if (event instanceof CollectionStartEvent) {
        depth++;
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      }
      return event;
    }
  }

  /** An alias is the same object as its anchor, so this counts it each time. */
  private void walk(Node node, int depth) {
    add(node.getStartMark(), depth, node instanceof ScalarNode it ? it.getValue().length() : 0);
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(each -> walk(each, depth + 1));
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple each : mapping.getValue()) {
        walk(each.getKeyNode(), depth + 1);
        walk(each.getValueNode(), depth + 1);
      }
    }
  }

  private void add(Optional<Mark> mark, int depth, int length) {
    nodes++;
    chars += length;
    if (depth > MAX_DEPTH) {
      throw at(mark, exceeds(subject, MAX_DEPTH, "levels of nesting"), "flatten it");
    } else if (nodes > MAX_NODES) {
      throw at(mark, exceeds(subject, MAX_NODES, "keys and values"), "shorten it");
    } else if (chars > MAX_CHARS) {
      throw at(mark, exceeds(subject, MAX_CHARS, "characters"), "shorten it");
    }
  }

  private static String exceeds(String subject, int limit, String unit) {
    return String.format(Locale.ROOT, "%s exceeds the limit of %,d %s", subject, limit, unit);
  }

  private static InvalidException at(Optional<Mark> mark, String problem, String advice) {
    int line = mark.map(Mark::getLine).orElse(0);
    return new InvalidException(line + 1, mark.map(Mark::getColumn).orElse(0) + 1, problem, advice);
  }

  private static InvalidException at(String text, int index, String problem, String advice) {
    long breaks = text.chars().limit(Math.max(0, index)).filter(each -> each == '\n').count();
    return new InvalidException((int) breaks + 1, 1, problem, advice);
  }
}
