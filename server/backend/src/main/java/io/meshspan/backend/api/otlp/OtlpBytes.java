package io.meshspan.backend.api.otlp;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A trace as a serialized {@code TracesData} of known size. The message of a span is built twice,
 * to be measured and to be written, so that a large trace is never held twice.
 */
public final class OtlpBytes {
  private final List<ResourceGroup> resources;
  private final int size;

  private OtlpBytes(List<ResourceGroup> resources) {
    this.resources = resources;
    int sum = 0;
    for (ResourceGroup each : resources) {
      sum = Math.addExact(sum, fieldSize(TracesData.RESOURCE_SPANS_FIELD_NUMBER, each.size));
    }
    this.size = sum;
  }

  /**
   * Measures a trace.
   *
   * @throws ArithmeticException when it exceeds protobuf's limit of 2 GiB
   */
  public static OtlpBytes of(Trace trace) {
    List<ResourceGroup> resources = new ArrayList<>();
    OtlpTraces.grouped(trace)
        .forEach(
            (resource, byScope) -> {
              List<ScopeGroup> scopes = new ArrayList<>();
              byScope.forEach((scope, spans) -> scopes.add(new ScopeGroup(scope, spans)));
              resources.add(new ResourceGroup(OtlpTraces.resource(resource), scopes));
            });
    return new OtlpBytes(resources);
  }

  /** The number of bytes that {@link #writeTo} writes. */
  public int size() {
    return size;
  }

  public void writeTo(CodedOutputStream out) throws IOException {
    for (ResourceGroup each : resources) {
      each.writeTo(out);
    }
  }

  private static int fieldSize(int field, int size) {
    return Math.addExact(
        CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(size),
        size);
  }

  private static void writeHeader(int field, int size, CodedOutputStream out) throws IOException {
    out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(size);
  }

  private static final class ResourceGroup {
    private final MessageLite resource;
    private final List<ScopeGroup> scopes;
    private final int size;

    ResourceGroup(MessageLite resource, List<ScopeGroup> scopes) {
      this.resource = resource;
      this.scopes = scopes;
      int sum = CodedOutputStream.computeMessageSize(ResourceSpans.RESOURCE_FIELD_NUMBER, resource);
      for (ScopeGroup each : scopes) {
        sum = Math.addExact(sum, fieldSize(ResourceSpans.SCOPE_SPANS_FIELD_NUMBER, each.size));
      }
      this.size = sum;
    }

    void writeTo(CodedOutputStream out) throws IOException {
      writeHeader(TracesData.RESOURCE_SPANS_FIELD_NUMBER, size, out);
      out.writeMessage(ResourceSpans.RESOURCE_FIELD_NUMBER, resource);
      for (ScopeGroup each : scopes) {
        each.writeTo(out);
      }
    }
  }

  private static final class ScopeGroup {
    private final MessageLite scope;
    private final List<Span> spans;
    private final int size;

    ScopeGroup(Scope scope, List<Span> spans) {
      this.scope = OtlpTraces.scope(scope);
      this.spans = spans;
      int sum = CodedOutputStream.computeMessageSize(ScopeSpans.SCOPE_FIELD_NUMBER, this.scope);
      for (Span each : spans) {
        sum =
            Math.addExact(
                sum,
                CodedOutputStream.computeMessageSize(
                    ScopeSpans.SPANS_FIELD_NUMBER, OtlpTraces.span(each)));
      }
      this.size = sum;
    }

    void writeTo(CodedOutputStream out) throws IOException {
      writeHeader(ResourceSpans.SCOPE_SPANS_FIELD_NUMBER, size, out);
      out.writeMessage(ScopeSpans.SCOPE_FIELD_NUMBER, scope);
      for (Span each : spans) {
        out.writeMessage(ScopeSpans.SPANS_FIELD_NUMBER, OtlpTraces.span(each));
      }
    }
  }
}
