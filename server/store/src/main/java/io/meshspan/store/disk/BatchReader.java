package io.meshspan.store.disk;

import io.meshspan.store.bytes.SpanDetailsReader;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the batches that {@link BatchWriter} writes. */
final class BatchReader extends SpanDetailsReader {
  private final List<String> strings = new ArrayList<>();
  private final List<Scope> scopes = new ArrayList<>();
  private final List<Resource> resources = new ArrayList<>();

  private BatchReader(byte[] body) {
    super(ByteBuffer.wrap(body, BatchWriter.HEADER_BYTES, body.length - BatchWriter.HEADER_BYTES));
  }

  /** Decodes the body of a log frame; empty if it is corrupt. */
  static Optional<List<Span>> read(byte[] body) {
    BatchReader reader = new BatchReader(body);
    List<Span> batch = new ArrayList<>();
    try {
      for (int left = reader.count(); left > 0; left--) {
        batch.add(reader.span(batch));
      }
    } catch (RuntimeException damaged) {
      return Optional.empty();
    }
    return reader.atEnd() ? Optional.of(batch) : Optional.empty();
  }

  private Span span(List<Span> before) {
    int flags = int8();
    TraceId trace = (flags & 1) != 0 ? before.get(before.size() - 1).traceId() : traceId();
    SpanId id = new SpanId(int64());
    Optional<SpanId> parent =
        (flags & 2) != 0 ? Optional.of(new SpanId(int64())) : Optional.empty();
    String name = string();
    SpanKind kind = one(EnumCodes.KINDS);
    long start = int64();
    long end = start + zigzag();
    Status.Code code = one(EnumCodes.STATUSES);
    return details(Span.builder(trace, id, name), code)
        .parent(parent)
        .kind(kind)
        .times(start, end)
        .scope(scope())
        .resource(resource())
        .fragment(SpanFragment.ofCode((flags & 0xFF) >> 2, List.of()))
        .build();
  }

  private <T> T one(List<T> of) {
    return of.get(Math.toIntExact(varint()));
  }

  @Override
  protected String string() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return strings.get(reference - 1);
    }
    String text = literal();
    strings.add(text);
    return text;
  }

  private Scope scope() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return scopes.get(reference - 1);
    }
    Scope scope = new Scope(string(), string(), attributes());
    scopes.add(scope);
    return scope;
  }

  private Resource resource() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return resources.get(reference - 1);
    }
    Resource resource = new Resource(attributes());
    resources.add(resource);
    return resource;
  }
}
