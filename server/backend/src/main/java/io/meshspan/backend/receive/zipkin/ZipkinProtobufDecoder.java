package io.meshspan.backend.receive.zipkin;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED64;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.VARINT;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.protobuf.IdReader;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Annotation;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Endpoint;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanKind;
import java.io.IOException;

/**
 * Decodes a list of Zipkin spans in protobuf, version 2. Unknown fields are ignored.
 *
 * <p>Source: Zipkin's {@code zipkin.proto}, {@code ListOfSpans}.
 */
public final class ZipkinProtobufDecoder {
  private final ReceiveLimits limits;

  public ZipkinProtobufDecoder(ReceiveLimits limits) {
    this.limits = limits;
  }

  public DecodedBatch parse(byte[] body) throws RejectedMessageException {
    DecodedBatch batch = new DecodedBatch(limits);
    ProtobufWireReader in = new ProtobufWireReader(body);
    try {
      in.readMessages(1, () -> addSpan(in, batch));
    } catch (IOException e) {
      throw RejectedMessageException.malformed("the body is no ListOfSpans: " + e.getMessage());
    }
    return batch;
  }

  private void addSpan(ProtobufWireReader in, DecodedBatch batch) throws IOException {
    if (in.remaining() > limits.spanBytes()) {
      batch.reject(RejectReason.TOO_LARGE, 1);
      return;
    }
    try {
      batch.add(span(in).toSpan(limits.spanBytes()));
    } catch (RejectedSpanException e) {
      batch.reject(e.reason(), 1);
    }
  }

  private static ZipkinSpan span(ProtobufWireReader in) throws IOException, RejectedSpanException {
    ZipkinSpan span = new ZipkinSpan().shared(Shared.NO);
    IdReader traceId = new IdReader(in);
    IdReader parentId = new IdReader(in);
    IdReader id = new IdReader(in);
    long timestamp = 0;
    long duration = 0;
    Endpoint local = Endpoint.NONE;
    Endpoint remote = Endpoint.NONE;
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> traceId.read();
        case 2 << 3 | BYTES -> parentId.read();
        case 3 << 3 | BYTES -> id.read();
        case 4 << 3 | VARINT -> span.kind(kind((int) in.varint()));
        case 5 << 3 | BYTES -> span.name(in.text());
        case 6 << 3 | FIXED64 -> timestamp = in.fixed64();
        case 7 << 3 | VARINT -> duration = in.varint();
        case 8 << 3 | BYTES -> local = endpoint(in);
        case 9 << 3 | BYTES -> remote = endpoint(in);
        case 10 << 3 | BYTES -> span.add(annotation(in));
        case 11 << 3 | BYTES -> addTag(in, span);
        case 13 << 3 | VARINT -> span.shared(in.varint() != 0 ? Shared.YES : Shared.NO);
        default -> in.skip(tag);
      }
    }
    return span.ids(traceId.traceIdOfAnyLength(), id.spanId(), parentId.parentId())
        .time(signed(timestamp), signed(duration))
        .local(local)
        .remote(remote);
  }

  private static Annotation annotation(ProtobufWireReader in) throws IOException {
    long timestamp = 0;
    String value = "";
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | FIXED64 -> timestamp = in.fixed64();
        case 2 << 3 | BYTES -> value = in.text();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    return new Annotation(signed(timestamp), value);
  }

  private static void addTag(ProtobufWireReader in, ZipkinSpan span) throws IOException {
    String key = "";
    String value = "";
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> key = in.text();
        case 2 << 3 | BYTES -> value = in.text();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    span.tag(key, value);
  }

  private static Endpoint endpoint(ProtobufWireReader in) throws IOException {
    String service = "";
    String ipv4 = "";
    String ipv6 = "";
    int port = 0;
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> service = in.text();
        case 2 << 3 | BYTES -> ipv4 = Endpoint.addressOf(in.copy());
        case 3 << 3 | BYTES -> ipv6 = Endpoint.addressOf(in.copy());
        case 4 << 3 | VARINT -> port = (int) in.varint();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    return new Endpoint(service, ipv6.isEmpty() ? ipv4 : ipv6, port);
  }

  private static SpanKind kind(int number) {
    return switch (number) {
      case 1 -> SpanKind.CLIENT;
      case 2 -> SpanKind.SERVER;
      case 3 -> SpanKind.PRODUCER;
      case 4 -> SpanKind.CONSUMER;
      default -> SpanKind.UNSPECIFIED;
    };
  }

  /** Times are unsigned in protobuf: values that overflow a long are clamped. */
  private static long signed(long micros) {
    return micros < 0 ? Long.MAX_VALUE : micros;
  }
}
