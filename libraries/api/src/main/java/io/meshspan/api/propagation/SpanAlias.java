package io.meshspan.api.propagation;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A second name of a span, which every process can compute from a key that it already knows, such
 * as the identity of a log entry. It links spans without a trace context in the data or on the
 * wire.
 *
 * <pre>{@code
 * SpanAlias alias = SpanAlias.of(entryId);                         // in both processes
 * meshspan.raft().linkedTo(alias.declaration()).write()            // the cause
 * meshspan.raft().linkedTo(alias.reference()).commitEntries(1, 7)  // each effect
 * }</pre>
 *
 * <p>Both are ordinary links, so they work with every OpenTelemetry SDK. Their trace ID is the
 * first 16 bytes of the key's SHA-256. Their span ID is {@code 6d6573686e616d65} for a declaration
 * and {@code 6d6573687370616e} for a reference. Meshspan's backend shows a reference as a link to
 * the declaring span. In other backends, search for links with that trace ID.
 *
 * <p>Immutable and thread-safe.
 */
public final class SpanAlias {
  private static final String DECLARATION = "6d6573686e616d65";
  private static final String REFERENCE = "6d6573687370616e";
  private static final int TRACE_ID_BYTES = 16;

  private final String traceId; // null without a key

  private SpanAlias(String traceId) {
    this.traceId = traceId;
  }

  /**
   * The alias of a key.
   *
   * @param key unique among all spans that the backend stores; null yields absent links
   */
  public static SpanAlias of(byte[] key) {
    if (key == null) {
      return new SpanAlias(null);
    }
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(key);
      return new SpanAlias(HexFormat.of().formatHex(hash, 0, TRACE_ID_BYTES));
    } catch (NoSuchAlgorithmException e) { // the application has removed the JDK's providers
      return new SpanAlias(null);
    }
  }

  /** The link with which a span takes this name. */
  public TraceContext declaration() {
    return link(DECLARATION);
  }

  /** A link to the span that has this name. */
  public TraceContext reference() {
    return link(REFERENCE);
  }

  private TraceContext link(String spanId) {
    return traceId == null
        ? TraceContext.none()
        : TraceContext.of(
            SpanContext.createFromRemoteParent(
                traceId, spanId, TraceFlags.getDefault(), TraceState.getDefault()));
  }
}
