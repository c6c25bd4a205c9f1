package io.meshspan.backend.receive.ingest;

import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/**
 * Prepares pasted JSON for the parser: no-break and zero-width spaces between tokens become spaces.
 * Records the first character that explains a syntax error.
 */
final class JsonTextFilter extends Reader {
  private static final char ZERO_WIDTH_SPACE = 0x200B;
  private static final char BYTE_ORDER_MARK = 0xFEFF;

  private final Reader text;
  private long position;
  private boolean isInString;
  private boolean isEscaped;
  private boolean isAtEnd;
  private String problem = "";
  private long problemPosition = Long.MAX_VALUE;

  JsonTextFilter(Reader text) {
    this.text = text;
  }

  boolean isAtEnd() {
    return isAtEnd;
  }

  /**
   * Returns the cause and the fix for an error at this position, if a character up to there
   * explains it.
   */
  Optional<String> problemUpTo(long errorPosition) {
    return problemPosition <= errorPosition ? Optional.of(problem) : Optional.empty();
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int count = text.read(buffer, offset, length);
    isAtEnd = count < 0;
    for (int i = offset; i < offset + count; i++, position++) {
      char c = buffer[i];
      if (isInString) {
        isInString = isEscaped || c != '"';
        isEscaped = !isEscaped && c == '\\';
        if (c < ' ') {
          recordProblem(
              "a string has a line break or control character; close the string, or escape it");
        }
      } else if (c > '~'
          && (Character.isSpaceChar(c) || c == ZERO_WIDTH_SPACE || c == BYTE_ORDER_MARK)) {
        buffer[i] = ' ';
      } else {
        switch (c) {
          case '"' -> isInString = true;
          case '/', '#' -> recordProblem("JSON has no comments; remove the comment");
          case '`' -> recordProblem("found a Markdown code fence; remove the lines with ```");
          case '<' -> recordProblem("found HTML or XML; use the JSON response of the API");
          case '\'', '‘', '’', '“', '”', '„' ->
              recordProblem("found a single or typographic quote; use straight double quotes");
          default -> {}
        }
      }
    }
    return count;
  }

  private void recordProblem(String found) {
    if (problem.isEmpty()) {
      problem = found;
      problemPosition = position;
    }
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
