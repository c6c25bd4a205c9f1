package io.meshspan.agent.evidence.text;

import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import java.util.List;

/** Sends texts with users' data. It only limits them to one line of bounded length. */
public final class WholeText implements TextFilter {
  private static final int MAX_LENGTH = 1000;

  @Override
  public String message(String text, List<StackTraceElement> callers, ClassLoader loader) {
    return text == null ? "" : Excerpt.oneLine(text, MAX_LENGTH);
  }

  @Override
  public FilteredException exception(ExceptionCopy thrown, ClassLoader loader) {
    return CauseChain.describe(
        thrown.complete().causes(), it -> Excerpt.oneLine(it.message(), MAX_LENGTH));
  }

  @Override
  public String threadName(String name) {
    return message(name, List.of(), null);
  }
}
