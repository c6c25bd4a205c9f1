package io.meshspan.model.requests;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.AttributeValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The status codes of HTTP and RPC, in all semantic conventions and as Micrometer names them. */
public final class StatusCodes {
  public static final String ERROR_TYPE = "error.type";
  public static final List<String> HTTP_KEYS =
      List.of("http.response.status_code", "http.status_code", "status");
  private static final List<String> RPC_KEYS =
      words(
          """
          rpc.status_code rpc.response.status_code rpc.grpc.status_code grpc.status_code
          rpc.connect_rpc.error_code rpc.jsonrpc.error_code""");
  public static final List<String> KEYS =
      Stream.concat(HTTP_KEYS.stream(), RPC_KEYS.stream()).toList();
  private static final Set<String> ALL_KEYS = Set.copyOf(KEYS);

  /** By number. Connect has the same codes. */
  private static final List<String> GRPC =
      words(
          """
          OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS
          PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE
          UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED""");

  /** Those of gRPC, then Dubbo's, then JSON-RPC's. Every other code is a failure. */
  private static final Set<String> CLIENT_ERRORS =
      Set.copyOf(
          words(
              """
              CANCELLED INVALID_ARGUMENT NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED
              RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNAUTHENTICATED
              BAD_REQUEST CLIENT_ERROR -32700 -32600 -32601 -32602"""));

  /** From each spelling to the usual one: Go sends {@code NotFound}, Connect {@code not_found}. */
  private static final Map<String, String> NAMES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  static {
    Stream.concat(GRPC.stream(), CLIENT_ERRORS.stream())
        .forEach(name -> Stream.of(name, name.replace("_", "")).forEach(it -> NAMES.put(it, name)));
    GRPC.forEach(name -> NAMES.put(String.valueOf(GRPC.indexOf(name)), name));
    NAMES.put("CANCELED", "CANCELLED");
  }

  private StatusCodes() {}

  public static boolean reads(String key) {
    return ALL_KEYS.contains(key);
  }

  /** What one attribute says. That is SUCCESS for any other key, and for a null value. */
  public static SpanOutcome outcomeOf(String key, AttributeValue value) {
    if (value == null || !reads(key)) {
      return SpanOutcome.SUCCESS;
    } else if (HTTP_KEYS.contains(key)) {
      int status = http(value);
      return status < 400
          ? SpanOutcome.SUCCESS
          : status < 500 ? SpanOutcome.CLIENT_ERROR : SpanOutcome.FAILURE;
    }
    String code = rpc(value);
    // Each JSON-RPC server defines -32000 to -32099 itself, so only the span's status can tell.
    if (code.isEmpty() || (code.length() == 6 && code.startsWith("-320"))) {
      return SpanOutcome.SUCCESS;
    }
    return CLIENT_ERRORS.contains(code) ? SpanOutcome.CLIENT_ERROR : SpanOutcome.FAILURE;
  }

  /** Matches the text of every error code of a key, so that a database can skip other spans. */
  public static String errorPattern(String key) {
    return HTTP_KEYS.contains(key) ? "[45].*" : "[^0O].*|0.+|O([^K].*|K.+)?";
  }

  /** Returns 0 if there is none. */
  public static int http(SpanFields fields) {
    int status = 0;
    for (String key : HTTP_KEYS) {
      status = Math.max(status, http(fields.get(key)));
    }
    return status;
  }

  /** Returns 0 for null and other values. Applications use the key {@code status} too. */
  public static int http(AttributeValue value) {
    boolean isWord =
        value instanceof AttributeValue.StringValue text
            && (text.value().length() != 3 || !Character.isDigit(text.value().charAt(0)));
    double status = isWord ? 0 : SpanFields.decimalOf(value);
    return status >= 100 && status < 600 ? (int) status : 0;
  }

  /** The error code, such as {@code NOT_FOUND} for 5; "" if there is none, or it is OK. */
  public static String rpc(SpanFields fields) {
    return RPC_KEYS.stream()
        .map(key -> rpc(fields.get(key)))
        .reduce("", (a, b) -> a.isEmpty() ? b : a);
  }

  private static String rpc(AttributeValue value) {
    String code =
        value instanceof AttributeValue.LongValue it && it.value() >= 0 && it.value() < GRPC.size()
            ? GRPC.get((int) it.value())
            : value == null ? "" : NAMES.getOrDefault(value.text(), value.text());
    return code.equals("OK") ? "" : code;
  }

  private static List<String> words(String text) {
    return List.of(text.split("\\s", -1));
  }
}
