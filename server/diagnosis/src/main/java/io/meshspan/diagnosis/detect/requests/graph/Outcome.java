package io.meshspan.diagnosis.detect.requests.graph;

import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.model.Span;
import java.util.regex.Pattern;

/** A {@link SpanOutcome}, with the way in which a request or call has failed. */
public enum Outcome {
  SUCCESS,
  /** The client's fault, such as a 4xx or a cancelled call. */
  CLIENT_ERROR,
  /** A response that reports an error. */
  SERVER_ERROR,
  TIMEOUT,
  /** The connection was refused or lost. */
  NO_ANSWER,
  /** The request has failed before its call, while it waited for a connection. */
  NO_CONNECTION;

  private static final Pattern TIMED_OUT =
      Pattern.compile("time[d ]*out|deadline", Pattern.CASE_INSENSITIVE);

  private static final Pattern DISCONNECTED =
      Pattern.compile(
          "refused|reset|unreachable|no route|unknownhost|no such host|broken pipe|\\bEOF|I/O error"
              + "|dial tcp|enotfound|name resolution|closedchannel|hang up|socketexception|communications? ?(link|exception)|connect(ion)?exception"
              + "|(not|unable to|failed to) connect|terminating connection|shutting down"
              + "|connection (is |has been |was )?(closed|lost)|not connected|cancellationexception",
          Pattern.CASE_INSENSITIVE);

  /** Only a call can be unanswered. */
  public static Outcome of(Span span, boolean isCall) {
    return switch (SpanOutcome.of(span)) {
      case SUCCESS -> SUCCESS;
      case CLIENT_ERROR -> CLIENT_ERROR;
      case FAILURE -> isCall ? ofFailedCall(span) : SERVER_ERROR;
    };
  }

  private static Outcome ofFailedCall(Span span) {
    SpanFields fields = SpanFields.of(span);
    String code = StatusCodes.rpc(fields);
    String error = code.isEmpty() ? SpanErrors.types(span) + " " + SpanErrors.of(span) : code;
    if (StatusCodes.http(fields) >= 400) {
      return SERVER_ERROR;
    } else if (isTimeout(error)) {
      return TIMEOUT;
    }
    return code.equals("UNAVAILABLE") || DISCONNECTED.matcher(error).find()
        ? NO_ANSWER
        : SERVER_ERROR;
  }

  public static boolean isTimeout(String error) {
    return TIMED_OUT.matcher(error).find();
  }

  public boolean isFailure() {
    return this != SUCCESS && this != CLIENT_ERROR;
  }

  public boolean isUnanswered() {
    return isFailure() && this != SERVER_ERROR;
  }
}
