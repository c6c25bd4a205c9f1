package io.meshspan.agent.evidence.exit;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.TextFilter;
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
      text =
          filter.message(
              error.text(),
              error.callers().isEmpty() ? end.callers() : error.callers(),
              error.loader());
    }
  }

  /** Publishes each step, since the next one may throw or hang. */
  private void describeWithoutFilter(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < 64; depth++, cause = cause.getCause()) {
      String type = cause.getClass().getName();
      exception = new FilteredException(type, "", "");
      for (String known : JVM_TEXTS) {
        if (type.startsWith("java.") && String.valueOf(cause.getMessage()).contains(known)) {
          exception = new FilteredException(type, known, "");
        }
      }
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
