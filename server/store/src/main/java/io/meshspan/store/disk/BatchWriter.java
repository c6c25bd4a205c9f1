package io.meshspan.store.disk;

import io.meshspan.store.bytes.SpanDetailsWriter;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes a batch for the write-ahead log. The package documentation specifies the format. */
final class BatchWriter extends SpanDetailsWriter {
  static final byte VERSION = 1;
  static final byte CODEC = 0;
  static final int HEADER_BYTES = 2;

  /** Writing a frame takes several copies of it. */
  private static final long MAX_FRAME_HEAP_BYTES =
      Math.min(16L << 20, Runtime.getRuntime().maxMemory() / 64);

  private final Map<String, Integer> strings;
  private final Map<Scope, Integer> scopes = new HashMap<>();
  private final Map<Resource, Integer> resources = new HashMap<>();
  private Scope lastScope;
  private int lastScopeNumber;

  /** Sizes the buffers for typical spans. */
  private BatchWriter(int spans) {
    super(HEADER_BYTES + Math.min(spans, 8_192) * 320);
    this.strings = new HashMap<>(Math.min(spans, 8_192) * 4);
  }

  /** Encodes a batch as one frame body, or as several if it is large. */
  static List<byte[]> bodies(List<Span> batch) {
    if (batch.size() > 1
        && batch.stream().mapToLong(SpanHeapUsage::ofOwn).sum() > MAX_FRAME_HEAP_BYTES) {
      int half = batch.size() / 2;
      List<byte[]> all = new ArrayList<>(bodies(batch.subList(0, half)));
      all.addAll(bodies(batch.subList(half, batch.size())));
      return all;
    }
    byte[] body = write(batch);
    if (body.length > WriteAheadLog.FORMAT.maxBodyBytes()) {
      throw new IllegalArgumentException(
          "a span takes "
              + body.length
              + " bytes; the store accepts at most "
              + WriteAheadLog.FORMAT.maxBodyBytes());
    }
    return List.of(body);
  }

  private static byte[] write(List<Span> batch) {
    BatchWriter out = new BatchWriter(batch.size());
    out.int8(VERSION);
    out.int8(CODEC);
    out.varint(batch.size());
    TraceId previous = null;
    for (Span span : batch) {
      out.span(span, span.traceId().equals(previous));
      previous = span.traceId();
    }
    return out.toBytes();
  }

  private void span(Span span, boolean sameTrace) {
    int8(
        (sameTrace ? 1 : 0) | (span.parent().isPresent() ? 2 : 0) | SpanFragment.codeOf(span) << 2);
    if (!sameTrace) {
      traceId(span.traceId());
    }
    int64(span.spanId().bits());
    span.parent().ifPresent(parent -> int64(parent.bits()));
    string(span.name());
    varint(EnumCodes.KINDS.indexOf(span.kind()));
    int64(span.startEpochNanos());
    zigzag(span.endEpochNanos() - span.startEpochNanos());
    varint(EnumCodes.STATUSES.indexOf(span.status().code()));
    details(span);
    scope(span.scope());
    resource(span.resource());
  }

  @Override
  protected void string(String text) {
    Integer known = strings.get(text);
    if (known != null) {
      varint(known);
      return;
    }
    strings.put(text, strings.size() + 1);
    literal(text);
  }

  @SuppressWarnings("ReferenceEquality") // The map finds equal scopes.
  private void scope(Scope scope) {
    if (scope == lastScope) {
      varint(lastScopeNumber);
      return;
    }
    Integer known = scopes.putIfAbsent(scope, scopes.size() + 1);
    lastScope = scope;
    lastScopeNumber = known == null ? scopes.size() : known;
    varint(known == null ? 0 : known);
    if (known == null) {
      string(scope.name());
      string(scope.version());
      attributes(scope.attributes());
    }
  }

  private void resource(Resource resource) {
    Integer known = resources.putIfAbsent(resource, resources.size() + 1);
    varint(known == null ? 0 : known);
    if (known == null) {
      attributes(resource.attributes());
    }
  }
}
