package io.meshspan.backend.changes;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.backend.text.InertText;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.changes.ChangeReport;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A language model's answer about an incident. Its texts are single lines without markup or links.
 *
 * @param rootCause "" if the model answered that it is unknown
 * @param lines the lines of the report that it cites, as the model saw them
 */
public record Suggestion(String model, String rootCause, String nextStep, List<String> lines) {
  private static final int MAX_TEXT = 500;
  private static final int MAX_LINES = 5;

  /** The tags around reasoning in an answer. The first group matches those that end it. */
  private static final Pattern REASONING_TAG =
      Pattern.compile(
          ("(?i)([<\\[◁](?:/|\\|end_)NAME|<channel\\|>|<\\|channel\\|>final<\\|message\\|>)"
                  + "|[<\\[◁]\\|?NAME|<\\|channel\\|?>(?:thought|analysis)")
              .replace(
                  "NAME",
                  "[\\w:]{0,16}(?:think|thought|reasoning|analysis|scratchpad)\\w{0,8}\\|?[>\\]▷]"));

  private static final Pattern FIELD =
      Pattern.compile(
          "(?im)^[\\s>*#-]{0,8}(?:\\d[.)][* ]{0,4})?(?:(?:final|revised|corrected) )?"
              + "(root cause|next step|lines)[* ]{0,3}:[* ]{0,4}");

  /** The character without which a chat tool makes no link of an address. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i):(?=//)|(?<=\\w)\\.(?=[a-z]{2,24}/|(com|net|org|io|dev|app|ai|co|xyz)(?!\\.?\\w))");

  private static final Pattern UNKNOWN = Pattern.compile("(?i)\\W*unknown(\\s*[^\\w\\s].*)?");
  private static final Pattern NUMBERS = Pattern.compile("\\b(\\d{1,3})(?:[-–](\\d{1,3}))?\\b");

  public Suggestion {
    lines = List.copyOf(lines);
  }

  /** Returns empty unless the answer is "unknown", or has a root cause and cites a real line. */
  static Optional<Suggestion> parse(String model, String answer, ChangeReport report) {
    String text = afterReasoning(answer);
    Map<String, String> fields = new HashMap<>();
    List<MatchResult> labels = FIELD.matcher(text).results().toList();
    for (int i = 0; i < labels.size(); i++) {
      int end = i + 1 < labels.size() ? labels.get(i + 1).start() : text.length();
      String paragraph = text.substring(labels.get(i).end(), end).strip().split("\\R\\s*\\R", 2)[0];
      String label = labels.get(i).group(1).toLowerCase(Locale.ROOT);
      if (fields.containsKey(label)) {
        fields.clear(); // the model starts over, so these were a draft
      }
      fields.put(
          label,
          InertText.plain(
              ADDRESS
                  .matcher(CodeNames.line(paragraph.replace("*", ""), MAX_TEXT))
                  .replaceAll("[$0]")));
    }
    String rootCause = fields.getOrDefault("root cause", "");
    if (UNKNOWN.matcher(rootCause).matches()) {
      return Optional.of(new Suggestion(model, "", "", List.of()));
    }
    List<MatchResult> cited = NUMBERS.matcher(fields.getOrDefault("lines", "")).results().toList();
    List<String> lines =
        report.withoutLogTexts().changes().stream()
            .filter(each -> cited.stream().anyMatch(range -> includes(range, each.number())))
            .limit(MAX_LINES)
            .map(each -> InertText.plain(each.sentence()))
            .toList();
    return Optional.of(
            new Suggestion(model, rootCause, fields.getOrDefault("next step", ""), lines))
        .filter(any -> !rootCause.isEmpty() && !lines.isEmpty());
  }

  /** Returns "" if the reasoning does not end. Its opening tag may be part of the prompt. */
  private static String afterReasoning(String answer) {
    int open = 0;
    int start = 0;
    for (MatchResult tag : REASONING_TAG.matcher(answer).results().toList()) {
      open = tag.group(1) == null ? open + 1 : Math.max(0, open - 1);
      start = tag.end();
    }
    return open > 0 ? "" : answer.substring(start);
  }

  private static boolean includes(MatchResult range, int number) {
    int first = Integer.parseInt(range.group(1));
    int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
    return number >= first && number <= last;
  }

  /** The root cause and the next step, or that the model has found none. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public String sentence() {
    return rootCause.isEmpty()
        ? "The changes do not show the root cause."
        : rootCause + (nextStep.isEmpty() ? "" : " Next: " + nextStep);
  }
}
