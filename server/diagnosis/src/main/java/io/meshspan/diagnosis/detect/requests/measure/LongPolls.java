package io.meshspan.diagnosis.detect.requests.measure;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.requests.graph.OperationStats;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.model.Span;
import java.util.regex.Pattern;

/** Recognises requests that take long by design: long polls, streams and WebSockets. */
public final class LongPolls {
  private static final Pattern NAME =
      Pattern.compile(
          "(?:^|[^A-Za-z]|[a-z](?=[A-Z]))"
              + "(?i:(?:long-?)?poll(?:ing)?|watch|stream(?:ing)?|subscribe|sse|ws|websocket|socket\\.io)"
              + "(?:$|[^a-z])");

  private static final int SWITCHING_PROTOCOLS = 101;

  /** A poll without a result ends at its timeout, which is usually a multiple of this. */
  private static final long ROUND = 5 * SECOND;

  private static final long MIN_TIMEOUT = 15 * SECOND;
  private static final long JITTER = 150 * MILLI;

  /**
   * A round time outweighs this many other long ones. The times in a growing queue pass through
   * every round value, but only 6 % of them are round.
   */
  private static final int ROUND_WEIGHT = 3;

  private static final int MAX_NON_TIMEOUT_SCORE = 100;

  private LongPolls() {}

  public static boolean isNamedLikeOne(String operation) {
    return NAME.matcher(operation).find();
  }

  /** Returns true if a long, successful request looks like a long poll or a stream. */
  static boolean matches(Span span, long ownTime, OperationStats operation) {
    boolean isRound = ownTime > MIN_TIMEOUT - JITTER && (ownTime + JITTER) % ROUND < 2 * JITTER;
    if (ownTime > MIN_TIMEOUT - ROUND) {
      operation.unroundTimes =
          Math.min(MAX_NON_TIMEOUT_SCORE, operation.unroundTimes + (isRound ? -ROUND_WEIGHT : 1));
    }
    return operation.unroundTimes < 0
        || isNamedLikeOne(span.name())
        || StatusCodes.http(SpanFields.of(span)) == SWITCHING_PROTOCOLS
        || Attributes.text(span, "http.response.header.content-type").contains("event-stream");
  }
}
