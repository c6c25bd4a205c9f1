package io.meshspan.agent.evidence.exit;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.api.runtime.ExitSpan;
import io.meshspan.api.runtime.RuntimeAttributes;
import io.meshspan.api.runtime.RuntimeSpans;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.List;

/** The content of {@code runtime.exit}. One thread adds to it, and another sends what it has. */
final class ExitReport implements EvidenceReport {
  private static final List<String> JVM_TEXTS =
      List.of(
          "Java heap space",
          "GC overhead limit exceeded",
          "Metaspace",
          "unable to create native thread",
          "Too many open files",
          "No space left on device",
          "Address already in use",
          "Permission denied");

  private final ProcessEnd end;
  private final TextFilter filter;
  private volatile FilteredException exception = new FilteredException("", "", "");
  private volatile String text = "";

  ExitReport(ProcessEnd end, TextFilter filter) {
    this.end = end;
    this.filter = filter;
  }

  ProcessEnd end() {
    return end;
  }

  /**
   * Describes the error, which must exist, without the filter. Never blocks. Returns whether the
   * previous halt had the same message, which the report then has.
   */
  boolean describeWith(PreviousHalt previous) {
    describeWithoutFilter(end.error().thrown());
    ExceptionCopy.Cause cause = innermostWithMessage();
    String known = previous.filtered(cause == null ? end.error().text() : cause.message());
    if (known != null && cause != null) {
      exception = new FilteredException(exception.type(), known, "");
    } else if (known != null) {
      text = known;
    }
    return known != null;
  }

  /** Leaves the message of the error, which must exist, to the next start. */
  void saveTo(PreviousHalt previous) {
    ExceptionCopy.Cause cause = innermostWithMessage();
    if (cause != null) {
      previous.save(cause.message(), cause.frames());
    } else if (end.error().text() != null) {
      previous.save(end.error().text(), callers());
    }
  }

  /** Null if there is none. */
  private ExceptionCopy.Cause innermostWithMessage() {
    ExceptionCopy.Cause innermost = null;
    if (end.error().thrown() != null) {
      for (ExceptionCopy.Cause cause : end.error().thrown().causes()) {
        innermost = cause.message().isEmpty() ? innermost : cause;
      }
    }
    return innermost;
  }

  /** Describes the error, which must exist. A busy machine has time for this pass only. */
  void describeQuickly() {
    filter.setHurried(true);
    try {
      describeWithoutFilter(end.error().thrown());
      describe();
    } finally {
      filter.setHurried(false);
    }
  }

  /** Describes the error, which must exist. May read all of the program's jars. */
  void describe() {
    LoggedError error = end.error();
    if (error.thrown() != null) {
      exception = filter.exception(error.thrown(), error.loader());
    }
    if (!"".equals(error.text())) {
      text = filter.message(error.text(), callers(), error.loader());
    }
  }

  private List<StackTraceElement> callers() {
    return end.error().callers().isEmpty() ? end.callers() : end.error().callers();
  }

  /** Needs neither the filter nor the application's code, which may hang. */
  private void describeWithoutFilter(ExceptionCopy thrown) {
    if (thrown != null) {
      ExceptionCopy.Cause root = thrown.causes().get(thrown.causes().size() - 1);
      String message = "";
      for (String known : JVM_TEXTS) {
        message =
            root.type().startsWith("java.") && root.message().contains(known) ? known : message;
      }
      exception = new FilteredException(root.type(), message, "");
    }
  }

  @Override
  public ExitSpan start(RuntimeSpans spans) {
    ExitSpan span = spans.exit(end.reason());
    span.span().setAllAttributes(attributes());
    return span;
  }

  Attributes attributes() {
    AttributesBuilder all =
        Attributes.builder().put(RuntimeAttributes.RUNTIME_EXIT_REASON, end.reason().wireValue());
    if (end.code() != null) {
      all.put("process.exit.code", end.code().longValue());
    }
    if (end.error() != null) {
      all.put(
          RuntimeAttributes.RUNTIME_MESSAGE_IDLE_TIME,
          Math.max(0, end.at() - end.error().at()) / 1e9);
    }
    FilteredException known = exception;
    put(all, "code.function.name", ProcessEnd.function(end.callers()));
    put(all, RuntimeAttributes.RUNTIME_MESSAGE_TEXT.getKey(), text);
    put(all, "exception.type", known.type());
    put(all, "exception.message", known.message());
    put(all, "exception.stacktrace", known.stacktrace());
    return all.build();
  }

  private static void put(AttributesBuilder attributes, String name, String value) {
    attributes.put(name, value.isEmpty() ? null : value);
  }
}
