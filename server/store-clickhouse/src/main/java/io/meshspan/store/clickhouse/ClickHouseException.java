package io.meshspan.store.clickhouse;

/** Thrown if a request to ClickHouse fails. The message names the server and says what to do. */
public final class ClickHouseException extends RuntimeException {
  /** The scope of the failure. */
  enum Kind {
    /** The server does not answer, or has lost its tables. It may come back. */
    UNREACHABLE,
    /** The server is unusable until its configuration or the options change. */
    MISCONFIGURED,
    /** Only this request has failed. */
    REQUEST
  }

  private final Kind kind;
  private final int code;

  ClickHouseException(Kind kind, int code, String message) {
    super(message);
    this.kind = kind;
    this.code = code;
  }

  ClickHouseException(Kind kind, String message) {
    this(kind, 0, message);
  }

  Kind kind() {
    return kind;
  }

  /** ClickHouse's error code; 0 for none. */
  int code() {
    return code;
  }
}
