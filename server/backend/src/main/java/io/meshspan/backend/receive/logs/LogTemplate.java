package io.meshspan.backend.receive.logs;

import io.meshspan.diagnosis.support.Texts;
import io.meshspan.log.text.Secrets;
import java.util.regex.Pattern;

/** Masks the values in a log text, so that the repetitions of a message are equal. */
final class LogTemplate {
  private static final int MAX_CHARS = 300;

  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)([\"'`]).*?(\\1|$)");

  private static final Pattern LABELED =
      Pattern.compile("(?i)(=|(?:key|" + Secrets.NAME + "): ?)\\S+");

  /** Numbers, ids, addresses, URLs and paths. */
  private static final Pattern VALUE =
      Pattern.compile("(?<![^\\s(\\[])[^\\s\\d@/\\\\(\\[]*+[\\d@/\\\\][^\\s)\\]]*+");

  private LogTemplate() {}

  /** Returns the masked first line. Plain words remain, even if they are a name. */
  static String of(String text) {
    String line = Texts.shortened(text.strip(), MAX_CHARS).lines().findFirst().orElse("");
    line = QUOTED.matcher(Secrets.mask(line)).replaceAll("…");
    line = LABELED.matcher(line).replaceAll("$1…");
    return VALUE.matcher(line).replaceAll("…");
  }
}
