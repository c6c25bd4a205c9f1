package io.meshspan.store.clickhouse;

/** A request to ClickHouse has failed. The message names the server, and says what to do. */
public final class ClickHouseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What has failed. */
  enum Kind {
    /** The server does not answer, or has lost its tables. It may come back. */
    UNREACHABLE,
    /** The server cannot be used until somebody changes it or the options. */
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
