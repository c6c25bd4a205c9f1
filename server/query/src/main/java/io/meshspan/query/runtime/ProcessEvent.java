package io.meshspan.query.runtime;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.ExitReport;
import io.meshspan.query.analysis.Pause;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A start, exit or pause of a process.
 *
 * @param title a label, such as {@code Exited with code 1}
 * @param detail the reason and the last error, or ""
 * @param durationNanos of a pause, or the uptime at an exit
 * @param stack that of an exit's last error, or ""
 */
public record ProcessEvent(
    @Json.UnixNano long at,
    Type type,
    String title,
    @Json.OmitUnknown String detail,
    Optional<Long> durationNanos,
    @Json.OmitUnknown String stack,
    TraceId trace) {
  /** A pause is named after GC if the rest is within the error of the two measurements. */
  private static final double GC_SHARE = 0.9;

  public enum Type {
    START,
    START_AFTER_CRASH,
    STOP,
    EXIT,
    FAILURE,
    PAUSE
  }

  /** For example {@code Exited with code 1 after 3.0 s: uncaught exception in the main thread.} */
  @JsonProperty
  public String sentence() {
    String joint = type == Type.PAUSE ? " of " : " after ";
    String text =
        title
            + durationNanos.map(nanos -> joint + duration(nanos)).orElse("")
            + (detail.isEmpty() ? "" : ": " + detail);
    return text.endsWith(".") ? text : text + ".";
  }

  static ProcessEvent start(long at, boolean isAfterCrash, TraceId trace) {
    return new ProcessEvent(
        at,
        isAfterCrash ? Type.START_AFTER_CRASH : Type.START,
        isAfterCrash ? "Started after a crash or kill" : "Started",
        isAfterCrash ? "the previous process reported no exit" : "",
        Optional.empty(),
        "",
        trace);
  }

  static ProcessEvent stop(SpanCursor span) {
    return new ProcessEvent(
        span.startEpochNanos(),
        Type.STOP,
        "Shut down gracefully",
        "",
        Optional.empty(),
        "",
        span.traceId());
  }

  static ProcessEvent exit(SpanCursor span, SpanFields fields) {
    ExitReport exit = ExitReport.read(span.startEpochNanos(), fields);
    String caller =
        exit.function().isEmpty() ? "the program" : CodeNames.ofFunction(exit.function());
    String reason =
        switch (exit.reason()) {
          case EnumValues.RUNTIME_EXIT_REASON_SIGNAL -> "SIGTERM or another signal";
          case EnumValues.RUNTIME_EXIT_REASON_FINISHED -> "its last thread finished";
          case EnumValues.RUNTIME_EXIT_REASON_UNCAUGHT -> "uncaught exception in the main thread";
          case EnumValues.RUNTIME_EXIT_REASON_HALT -> caller + " called halt";
          case EnumValues.RUNTIME_EXIT_REASON_EXIT -> caller + " called exit";
          default -> "";
        };
    String error = exit.lastError().quoted();
    return new ProcessEvent(
        exit.at(),
        exit.isFailure() ? Type.FAILURE : Type.EXIT,
        "Exited" + exit.code().map(code -> " with code " + code).orElse(""),
        joined(reason, error.isEmpty() ? "" : "last error: " + error),
        Optional.of(exit.uptimeNanos()).filter(nanos -> nanos >= 0),
        RuntimeScan.stack(fields, AttributeNames.EXCEPTION_STACKTRACE),
        span.traceId());
  }

  public static ProcessEvent pause(Pause pause) {
    long nanos = pause.stoodStill();
    boolean isGc =
        pause.gcTime().filter(gc -> (double) gc >= GC_SHARE * (double) nanos).isPresent();
    return new ProcessEvent(
        pause.start(),
        Type.PAUSE,
        isGc ? "GC pause" : "Pause",
        joined(
            isGc ? pause.gcCause().orElse("") : share(pause.gcTime(), "GC"),
            share(pause.throttledTime(), "CPU throttling")),
        Optional.of(nanos),
        "",
        pause.traceId());
  }

  private static String joined(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
  }

  private static String share(Optional<Long> nanos, String cause) {
    return nanos.filter(each -> each > 0).map(each -> duration(each) + " of " + cause).orElse("");
  }

  private static String duration(long nanos) {
    Duration time = Duration.ofNanos(nanos);
    if (time.toMinutes() >= 2) {
      return time.toHours() >= 2 ? time.toHours() + " h" : time.toMinutes() + " min";
    }
    return time.toSeconds() == 0
        ? time.toMillis() + " ms"
        : String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }
}
