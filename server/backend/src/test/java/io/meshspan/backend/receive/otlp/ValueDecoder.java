package io.meshspan.backend.receive.otlp;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.List;

/** Converts OTLP values. */
final class ValueDecoder {
  private static final int DEPTH = 32;

  private ValueDecoder() {}

  static List<Attribute> attributes(List<KeyValue> from) throws RejectedSpanException {
    return attributes(from, DEPTH);
  }

  private static List<Attribute> attributes(List<KeyValue> from, int depth)
      throws RejectedSpanException {
    List<Attribute> attributes = new ArrayList<>(from.size());
    for (KeyValue entry : from) {
      attributes.add(new Attribute(entry.getKey(), value(entry.getValue(), depth)));
    }
    return attributes;
  }

  private static AttributeValue value(AnyValue from, int depth) throws RejectedSpanException {
    if (depth == 0) {
      throw new RejectedSpanException(RejectReason.TOO_DEEP);
    }
    return switch (from.getValueCase()) {
      case STRING_VALUE -> new AttributeValue.StringValue(from.getStringValue());
      case BOOL_VALUE -> new AttributeValue.BoolValue(from.getBoolValue());
      case INT_VALUE -> new AttributeValue.LongValue(from.getIntValue());
      case DOUBLE_VALUE -> new AttributeValue.DoubleValue(from.getDoubleValue());
      case BYTES_VALUE -> AttributeValue.BytesValue.of(from.getBytesValue().toByteArray());
      case KVLIST_VALUE ->
          new AttributeValue.MapValue(attributes(from.getKvlistValue().getValuesList(), depth - 1));
      case ARRAY_VALUE -> {
        List<AttributeValue> values = new ArrayList<>();
        for (AnyValue each : from.getArrayValue().getValuesList()) {
          values.add(value(each, depth - 1));
        }
        yield new AttributeValue.ArrayValue(values);
      }
      default -> new AttributeValue.EmptyValue();
    };
  }
}
