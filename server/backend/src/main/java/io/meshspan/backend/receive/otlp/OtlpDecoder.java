package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.json.BatchSink;
import io.meshspan.backend.receive.json.SpanJsonReader;
import io.meshspan.backend.receive.logs.LogBatch;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * Decodes {@code ExportTraceServiceRequest} into spans of the store, without the generated classes.
 *
 * <p>Source: OTLP's {@code trace_service.proto} and {@code trace.proto}.
 */
public final class OtlpDecoder implements SignalDecoder {
  final ReceiveLimits limits;
  private final OtlpInternTables tables = new OtlpInternTables();

  public OtlpDecoder(ReceiveLimits limits) {
    this.limits = limits;
  }

  @Override
  public String rejectedField() {
    return "rejectedSpans";
  }

  @Override
  public DecodedBatch decode(byte[] message) throws RejectedMessageException {
    try {
      RequestReader request = new RequestReader(message);
      request.read(request::span);
      return request.batch;
    } catch (IOException e) {
      throw RejectedMessageException.malformed(
          "the message is not an ExportTraceServiceRequest: " + e.getMessage());
    }
  }

  /** Decodes the JSON that {@link SpanJsonReader} knows: that of OTLP, Jaeger and Tempo. */
  @Override
  public DecodedBatch decodeJson(byte[] message) throws RejectedMessageException {
    BatchSink sink = new BatchSink(new DecodedBatch(limits));
    JsonInput.readBody(
        message,
        in -> SpanJsonReader.read(in, sink, jsonOptions(limits.spanBytes(), Long.MAX_VALUE)));
    return sink.batch();
  }

  /** Options to read a stream of JSON with this decoder. */
  public SpanJsonReader.Options jsonOptions(int spanBytes, long bufferedChars) {
    return new SpanJsonReader.Options(
        warnings -> new OtlpJsonDecoder(tables, spanBytes, warnings), spanBytes, bufferedChars);
  }

  /** Reads an {@code ExportLogsServiceRequest}, which has the same envelope. */
  void readLogs(byte[] message, LogBatch logs) throws IOException {
    RequestReader request = new RequestReader(message);
    request.read(new OtlpLogReader(request.in, request.attributes, limits.spanBytes(), logs)::read);
  }

  /** Reads a span or a log record. A resource or scope is empty if it is nested too deeply. */
  private interface ItemReader {
    void read(Optional<Resource> resource, Optional<Scope> scope) throws IOException;
  }

  /** Reads a resource or a scope at a position. */
  private interface SharedFieldReader<T> {
    T read(OtlpResourceReader in, int from, int length) throws IOException;
  }

  private final class RequestReader {
    private final ProtobufWireReader in;
    private final OtlpResourceReader resources;
    private final OtlpAttributeReader attributes;
    private final OtlpSpanReader spans;
    private final DecodedBatch batch = new DecodedBatch(limits);

    RequestReader(byte[] message) {
      this.in = new ProtobufWireReader(message);
      this.attributes = new OtlpAttributeReader(in, tables);
      this.resources = new OtlpResourceReader(in, attributes);
      this.spans = new OtlpSpanReader(in, attributes);
    }

    void read(ItemReader items) throws IOException {
      in.readMessages(1, () -> resourceItems(items));
    }

    private void resourceItems(ItemReader items) throws IOException {
      Optional<Resource> resource = sharedField(tables.resources, OtlpResourceReader::resource);
      in.readMessages(2, () -> scopeItems(resource, items));
    }

    private void scopeItems(Optional<Resource> resource, ItemReader items) throws IOException {
      Optional<Scope> scope = sharedField(tables.scopes, OtlpResourceReader::scope);
      in.readMessages(2, () -> items.read(resource, scope));
    }

    private void span(Optional<Resource> resource, Optional<Scope> scope) throws IOException {
      if (in.remaining() > limits.spanBytes()) {
        batch.reject(RejectReason.TOO_LARGE, serviceOf(resource));
        return;
      }
      spans.read();
      if (resource.isEmpty() || scope.isEmpty()) {
        batch.reject(RejectReason.TOO_DEEP, serviceOf(resource));
        return;
      }
      try {
        batch.add(spans.span(scope.get(), resource.get()));
      } catch (RejectedSpanException e) {
        batch.reject(e.reason(), serviceOf(resource));
      }
    }

    private static String serviceOf(Optional<Resource> resource) {
      return resource.map(Resource::service).orElse("");
    }

    /**
     * Reads field 1 of the current message, the resource or scope of its spans, and returns to the
     * start of the message. The field may come after the spans, and in several parts that have to
     * be merged.
     */
    private <T> T sharedField(InternTable<T> table, SharedFieldReader<T> reader)
        throws IOException {
      int start = in.position();
      int from = start;
      int length = 0;
      int parts = 0;
      for (int tag = in.tag(); tag != 0; tag = in.tag()) {
        switch (tag) {
          case 1 << 3 | BYTES -> {
            length = in.length();
            from = in.position();
            in.seek(from + length);
            parts++;
          }
          case 3 << 3 | BYTES -> in.text(); // the schema URL: only validated
          default -> in.skip(tag);
        }
      }
      T value;
      if (parts > 1) {
        byte[] merged = merge(start, reader);
        value = reader.read(new RequestReader(merged).resources, 0, merged.length);
      } else {
        value = table.get(in.bytes(), from, length, (at, size) -> reader.read(resources, at, size));
      }
      in.seek(start);
      return value;
    }

    /** Concatenates the parts of field 1. Each of them has to be a valid message. */
    private byte[] merge(int start, SharedFieldReader<?> reader) throws IOException {
      ByteArrayOutputStream merged = new ByteArrayOutputStream();
      in.seek(start);
      for (int tag = in.tag(); tag != 0; tag = in.tag()) {
        if (tag == (1 << 3 | BYTES)) {
          byte[] part = in.copy();
          var unused = reader.read(new RequestReader(part).resources, 0, part.length);
          merged.writeBytes(part);
        } else {
          in.skip(tag);
        }
      }
      return merged.toByteArray();
    }
  }
}
