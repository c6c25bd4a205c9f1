package io.meshspan.query.traceql.parse;

import io.meshspan.query.traceql.ast.SpansetPipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses queries that are still being typed. */
public final class IncompleteQuery {
  private IncompleteQuery() {}

  public static SpansetPipeline parse(String query) {
    return parsed(query)
        .or(() -> parsed("{" + String.join("&&", conditions(query)) + "}"))
        .orElseGet(() -> Parser.parse("{}"));
  }

  private static Optional<SpansetPipeline> parsed(String query) {
    try {
      return Optional.of(Parser.parse(query));
    } catch (TraceQlException notYet) {
      return Optional.empty();
    }
  }

  /** Returns the valid conditions of a filter. */
  private static List<String> conditions(String filter) {
    String text = filter.strip();
    int start = text.startsWith("{") ? 1 : 0;
    int end = text.endsWith("}") ? text.length() - 1 : text.length();
    List<String> conditions = new ArrayList<>();
    char quote = 0;
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        if (c == '\\' && quote == '"') {
          i++;
        } else if (c == quote) {
          quote = 0;
        }
      } else if (c == '"' || c == '`') {
        quote = c;
      } else if (text.startsWith("&&", i)) {
        conditions.add(text.substring(start, i));
        start = i + 2;
        i++;
      }
    }
    conditions.add(text.substring(Math.min(start, end), end));
    conditions.removeIf(each -> each.isBlank() || parsed("{" + each + "}").isEmpty());
    return conditions;
  }
}
