package io.meshspan.store.clickhouse;

import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * The resource and scope of spans. Rows refer to it by a hash, and the catalog stores its encoded
 * form.
 */
record SpanSource(Resource resource, Scope scope) {
  String body() {
    return NestedValue.write(
        new ArrayValue(
            List.of(
                text(resource.attributes()),
                new StringValue(scope.name()),
                new StringValue(scope.version()),
                text(scope.attributes()))));
  }

  /** Encoded separately, so that the outer list does not count towards the nesting limit. */
  private static StringValue text(List<Attribute> attributes) {
    return new StringValue(NestedValue.write(new MapValue(attributes)));
  }

  private static List<Attribute> attributes(AttributeValue text) {
    return ((MapValue) NestedValue.read(text.text())).entries();
  }

  static SpanSource of(String body) {
    List<AttributeValue> parts = ((ArrayValue) NestedValue.read(body)).values();
    return new SpanSource(
        new Resource(attributes(parts.get(0))),
        new Scope(parts.get(1).text(), parts.get(2).text(), attributes(parts.get(3))));
  }

  static long idOf(String body) {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(Wtf8.encode(body)))
          .getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
