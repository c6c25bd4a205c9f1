package io.meshspan.api.core;

/**
 * Why a value or call was corrected or ignored. Each occurrence is counted (see {@code
 * Meshspan.rejections()}), and the first of each reason is logged with advice.
 */
public enum Rejection {
  /** A null value: the attribute is omitted. */
  MISSING_VALUE("an attribute without a value was omitted"),
  /** A number outside the attribute's range: the attribute is omitted. */
  OUT_OF_RANGE("a value outside its attribute's range was omitted"),
  /** NaN or infinity: the attribute is omitted. */
  NOT_A_NUMBER("a NaN or infinite value was omitted"),
  /** A string or list over the size limit: it is truncated. */
  TOO_LONG("a value over the size limit was truncated"),
  /** A collection or stage threw while it was read: what was read before is recorded. */
  UNREADABLE("reading a value threw an exception; what was read before was recorded"),
  /** A span kind that the operation does not support: its default kind is used. */
  WRONG_KIND("a span kind that the operation does not support was replaced by its default"),
  /** {@code close()} was called more than once. */
  CLOSED_TWICE("a span was closed twice; the second call was ignored"),
  /** A current span was closed on another thread: use {@code detached()} for such spans. */
  CLOSED_ELSEWHERE(
      "a span was closed on another thread than it was started on; start it with detached(), or use"
          + " callAsync"),
  /** OpenTelemetry or one of its plug-ins threw: the application continues without this span. */
  ENGINE_FAILED(
      "OpenTelemetry threw an exception; the application is not affected, but the span may be");

  private final String meaning;

  Rejection(String meaning) {
    this.meaning = meaning;
  }

  String meaning() {
    return meaning;
  }
}
