package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED32;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED64;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.VARINT;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.logs.LogBatch;
import io.meshspan.backend.receive.logs.LogSeverity;
import io.meshspan.backend.receive.logs.ReceivedLog;
import io.meshspan.backend.receive.protobuf.IdReader;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Reads the {@code LogRecord} of OTLP's {@code logs.proto}. Not thread-safe. */
record OtlpLogReader(
    ProtobufWireReader in, OtlpAttributeReader attributes, int maxBytes, LogBatch batch) {
  void read(Optional<Resource> resource, Optional<Scope> scope) throws IOException {
    if (in.remaining() > maxBytes) {
      batch.reject(RejectReason.LOG_LIMIT);
      return;
    }
    ByteBuffer encoded = ByteBuffer.wrap(in.bytes(), in.position(), in.remaining());
    IdReader trace = new IdReader(in);
    IdReader span = new IdReader(in);
    int base = attributes.size();
    long time = 0;
    long observed = 0;
    long severity = 0;
    int flags = 0;
    String level = "";
    String body = "";
    String eventName = "";
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | FIXED64 -> time = in.fixed64();
        case 2 << 3 | VARINT -> severity = in.varint();
        case 3 << 3 | BYTES -> level = attributes.name();
        case 5 << 3 | BYTES -> {
          AttributeValue value = attributes.value();
          body = value instanceof AttributeValue.EmptyValue ? "" : value.text();
        }
        case 6 << 3 | BYTES -> attributes.push();
        case 8 << 3 | FIXED32 -> flags = in.fixed32();
        case 9 << 3 | BYTES -> trace.read();
        case 10 << 3 | BYTES -> span.read();
        case 11 << 3 | FIXED64 -> observed = in.fixed64();
        case 12 << 3 | BYTES -> eventName = attributes.name();
        default -> in.skip(tag);
      }
    }
    List<Attribute> own = attributes.popTo(base);
    if (attributes.takeTooDeep() || resource.isEmpty() || scope.isEmpty()) {
      batch.reject(RejectReason.TOO_DEEP);
    } else if (time < 0 || observed < 0) {
      batch.reject(RejectReason.FAR_TIME);
    } else {
      batch.add(
          new ReceivedLog(
              resource.get(),
              scope.get().name(),
              time > 0 ? time : observed > 0 ? observed : batch.receivedAt(),
              LogSeverity.of(severity, level),
              eventName,
              body,
              own,
              trace.traceId(),
              span.spanId(),
              flags),
          encoded);
    }
  }
}
