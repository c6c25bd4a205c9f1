package io.meshspan.backend.receive.jaeger;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.thrift.TConfiguration;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TField;
import org.apache.thrift.protocol.TList;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolUtil;
import org.apache.thrift.protocol.TType;
import org.apache.thrift.transport.TMemoryInputTransport;
import org.apache.thrift.transport.TTransportException;

/**
 * Decodes batches of Jaeger spans in Thrift. Unknown fields are ignored.
 *
 * <p>Source: Jaeger's interface definitions {@code jaeger.thrift} and {@code agent.thrift}.
 */
public final class JaegerThriftDecoder {
  private static final int MAX_DEPTH = 16;
  private static final byte BINARY_CALL = (byte) 0x80;

  /** The minimum size that a tag, log or reference counts towards a span's size limit. */
  private static final int ELEMENT_BYTES = 16;

  private final ReceiveLimits limits;

  public JaegerThriftDecoder(ReceiveLimits limits) {
    this.limits = limits;
  }

  /** Decodes a {@code Batch} in the binary protocol, as sent over HTTP. */
  public DecodedBatch batch(byte[] body) throws RejectedMessageException {
    try {
      int length = body.length;
      return new Reader(new TBinaryProtocol(transport(body, length), length, length)).batch();
    } catch (TException | RuntimeException e) {
      throw malformed("binary", e);
    }
  }

  /**
   * Decodes a call of {@code emitBatch}, as sent over UDP. Jaeger's client for Node uses the binary
   * protocol, others the compact one; their first bytes differ.
   */
  public DecodedBatch emitBatch(byte[] datagram, int length) throws RejectedMessageException {
    boolean isBinary = length > 0 && datagram[0] == BINARY_CALL;
    try {
      TMemoryInputTransport transport = transport(datagram, length);
      return new Reader(
              isBinary
                  ? new TBinaryProtocol(transport, length, length)
                  : new TCompactProtocol(transport, length, length))
          .emitBatch();
    } catch (TException | RuntimeException e) {
      throw malformed(isBinary ? "binary" : "compact", e);
    }
  }

  // Limits the lengths that a message can claim to its own size.
  private static TMemoryInputTransport transport(byte[] bytes, int length)
      throws TTransportException {
    TConfiguration config = new TConfiguration(Math.max(length, 1), Math.max(length, 1), MAX_DEPTH);
    return new TMemoryInputTransport(config, bytes, 0, length);
  }

  private static RejectedMessageException malformed(String protocol, Exception e) {
    return RejectedMessageException.malformed(
        "the message is not a batch of Jaeger spans in Thrift ("
            + protocol
            + " protocol)"
            + (e instanceof TTransportException ? ": it is truncated" : ""));
  }

  /** Reads a field of a struct, or skips it. */
  private interface FieldReader {
    void read(TField field) throws TException;
  }

  private interface ElementReader {
    void read() throws TException;
  }

  private final class Reader {
    private final TProtocol in;

    /** How many more tags, logs and references the span may have; negative if it is too large. */
    private long remaining;

    Reader(TProtocol in) {
      this.in = in;
    }

    DecodedBatch emitBatch() throws TException {
      TMessage call = in.readMessageBegin();
      if (!call.name.equals("emitBatch")) {
        throw new TException("not emitBatch");
      }
      DecodedBatch[] batch = {new DecodedBatch(limits)};
      struct(
          field -> {
            if (field.id == 1 && field.type == TType.STRUCT) {
              batch[0] = batch();
            } else {
              skip(field);
            }
          });
      return batch[0];
    }

    DecodedBatch batch() throws TException {
      DecodedBatch batch = new DecodedBatch(limits);
      List<Resource> resource = new ArrayList<>(1);
      struct(
          field -> {
            if (field.id == 1 && field.type == TType.STRUCT) {
              resource.add(process());
            } else if (field.id == 2 && field.type == TType.LIST) {
              // Buffered spans would take far more memory than their bytes.
              if (resource.isEmpty()) {
                throw new TException("no process before the spans");
              }
              list(() -> addSpan(resource.get(0), batch));
            } else {
              skip(field);
            }
          });
      return batch;
    }

    private void addSpan(Resource resource, DecodedBatch to) throws TException {
      JaegerSpan span = span();
      try {
        if (remaining < 0) {
          throw new RejectedSpanException(RejectReason.TOO_LARGE);
        }
        to.add(span.toSpan(resource, limits.spanBytes()));
      } catch (RejectedSpanException e) {
        to.reject(e.reason(), resource.service());
      }
    }

    private Resource process() throws TException {
      remaining = limits.spanBytes() / ELEMENT_BYTES;
      List<Attribute> attributes = new ArrayList<>();
      String[] service = new String[1];
      struct(
          field -> {
            if (field.id == 1 && field.type == TType.STRING) {
              service[0] = in.readString();
            } else if (field.id == 2 && field.type == TType.LIST) {
              elements(() -> attributes.add(tag()));
            } else {
              skip(field);
            }
          });
      if (remaining < 0) {
        throw new TException("a process of too many tags");
      }
      if (service[0] != null) {
        attributes.add(0, Attribute.of("service.name", service[0]));
      }
      return new Resource(attributes);
    }

    private JaegerSpan span() throws TException {
      remaining = limits.spanBytes() / ELEMENT_BYTES;
      JaegerSpan span = new JaegerSpan();
      struct(
          field -> {
            switch (field.type) {
              case TType.I64 -> span.setNumber(field.id, in.readI64());
              case TType.I32 -> span.setNumber(field.id, in.readI32());
              case TType.STRING -> span.setText(field.id, in.readString());
              case TType.LIST -> readList(field, span);
              default -> skip(field);
            }
          });
      return span;
    }

    private void readList(TField field, JaegerSpan span) throws TException {
      switch (field.id) {
        case 6 -> elements(() -> span.add(reference()));
        case 10 -> elements(() -> span.tags().add(tag()));
        case 11 -> elements(() -> span.add(log()));
        default -> skip(field);
      }
    }

    private JaegerSpan.Reference reference() throws TException {
      long[] numbers = new long[5];
      struct(
          field -> {
            boolean isKnown = field.id >= 1 && field.id <= 4;
            if (isKnown && field.type == TType.I32) {
              numbers[field.id] = in.readI32();
            } else if (isKnown && field.type == TType.I64) {
              numbers[field.id] = in.readI64();
            } else {
              skip(field);
            }
          });
      return new JaegerSpan.Reference(numbers[1] == 0, numbers[3], numbers[2], numbers[4]);
    }

    private JaegerSpan.Log log() throws TException {
      long[] micros = new long[1];
      List<Attribute> fields = new ArrayList<>();
      struct(
          field -> {
            if (field.id == 1 && field.type == TType.I64) {
              micros[0] = in.readI64();
            } else if (field.id == 2 && field.type == TType.LIST) {
              elements(() -> fields.add(tag()));
            } else {
              skip(field);
            }
          });
      return new JaegerSpan.Log(micros[0], fields);
    }

    // A tag has a value field for each type, and a field with the type.
    private Attribute tag() throws TException {
      String[] key = {""};
      int[] type = {0};
      AttributeValue[] values = new AttributeValue[5];
      struct(
          field -> {
            switch (field.id * 100 + field.type) {
              case 100 + TType.STRING -> key[0] = in.readString();
              case 200 + TType.I32 -> type[0] = in.readI32();
              case 300 + TType.STRING ->
                  values[0] = new AttributeValue.StringValue(in.readString());
              case 400 + TType.DOUBLE ->
                  values[1] = new AttributeValue.DoubleValue(in.readDouble());
              case 500 + TType.BOOL -> values[2] = new AttributeValue.BoolValue(in.readBool());
              case 600 + TType.I64 -> values[3] = new AttributeValue.LongValue(in.readI64());
              case 700 + TType.STRING -> values[4] = bytes(in.readBinary());
              default -> skip(field);
            }
          });
      boolean hasValue = type[0] >= 0 && type[0] < values.length && values[type[0]] != null;
      return new Attribute(key[0], hasValue ? values[type[0]] : new AttributeValue.EmptyValue());
    }

    private static AttributeValue bytes(ByteBuffer from) {
      byte[] bytes = new byte[from.remaining()];
      from.get(bytes);
      return AttributeValue.BytesValue.of(bytes);
    }

    private void struct(FieldReader reader) throws TException {
      in.readStructBegin();
      for (TField field = in.readFieldBegin();
          field.type != TType.STOP;
          field = in.readFieldBegin()) {
        reader.read(field);
        in.readFieldEnd();
      }
      in.readStructEnd();
    }

    private void skip(TField field) throws TException {
      TProtocolUtil.skip(in, field.type, MAX_DEPTH);
    }

    // Counts elements: an empty one takes a byte in the message but an object here.
    private void elements(ElementReader reader) throws TException {
      list(
          () -> {
            if (--remaining < 0) {
              TProtocolUtil.skip(in, TType.STRUCT, MAX_DEPTH);
            } else {
              reader.read();
            }
          });
    }

    private void list(ElementReader reader) throws TException {
      TList list = in.readListBegin();
      if (list.size > 0 && list.elemType != TType.STRUCT) {
        throw new TException("a list of another type");
      }
      for (int i = 0; i < list.size; i++) {
        reader.read();
      }
      in.readListEnd();
    }
  }
}
