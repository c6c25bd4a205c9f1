package io.meshspan.backend.api.otlp;

import com.google.protobuf.ByteString;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.Base64;
import java.util.List;

/** Converts attributes and enumerations to OTLP. */
public final class OtlpValues {
  private OtlpValues() {}

  public static List<KeyValue> attributes(List<Attribute> from) {
    return from.stream()
        .map(each -> KeyValue.newBuilder().setKey(each.key()).setValue(value(each.value())).build())
        .toList();
  }

  private static AnyValue value(AttributeValue from) {
    AnyValue.Builder to = AnyValue.newBuilder();
    if (from instanceof AttributeValue.StringValue text) {
      to.setStringValue(text.value());
    } else if (from instanceof AttributeValue.BoolValue bool) {
      to.setBoolValue(bool.value());
    } else if (from instanceof AttributeValue.LongValue longValue) {
      to.setIntValue(longValue.value());
    } else if (from instanceof AttributeValue.DoubleValue doubleValue) {
      to.setDoubleValue(doubleValue.value());
    } else if (from instanceof AttributeValue.BytesValue bytes) {
      to.setBytesValue(ByteString.copyFrom(Base64.getDecoder().decode(bytes.base64())));
    } else if (from instanceof AttributeValue.ArrayValue arrayValue) {
      ArrayValue.Builder array = ArrayValue.newBuilder();
      arrayValue.values().forEach(each -> array.addValues(value(each)));
      to.setArrayValue(array);
    } else if (from instanceof AttributeValue.MapValue mapValue) {
      to.setKvlistValue(KeyValueList.newBuilder().addAllValues(attributes(mapValue.entries())));
    }
    return to.build();
  }

  static int kind(SpanKind kind) {
    return switch (kind) {
      case UNSPECIFIED -> 0;
      case INTERNAL -> 1;
      case SERVER -> 2;
      case CLIENT -> 3;
      case PRODUCER -> 4;
      case CONSUMER -> 5;
    };
  }

  static int statusCode(Status.Code code) {
    return switch (code) {
      case UNSET -> 0;
      case OK -> 1;
      case ERROR -> 2;
    };
  }
}
