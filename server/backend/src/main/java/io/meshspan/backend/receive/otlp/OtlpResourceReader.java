package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;

import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads resources and scopes. The result is empty if one exceeds the nesting limit. Not
 * thread-safe.
 */
final class OtlpResourceReader {
  private final ProtobufWireReader in;
  private final OtlpAttributeReader attributes;

  OtlpResourceReader(ProtobufWireReader in, OtlpAttributeReader attributes) {
    this.in = in;
    this.attributes = attributes;
  }

  Optional<Resource> resource(int from, int length) throws IOException {
    int base = attributes.size();
    in.seek(from);
    int outer = in.enter(length);
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> attributes.push();
        case 3 << 3 | BYTES -> entity();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    Resource resource = new Resource(attributes.popTo(base));
    return attributes.takeTooDeep() ? Optional.empty() : Optional.of(resource);
  }

  /** Validates an entity reference, which is not stored. */
  private void entity() throws IOException {
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES, 2 << 3 | BYTES, 3 << 3 | BYTES, 4 << 3 | BYTES -> in.text();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
  }

  Optional<Scope> scope(int from, int length) throws IOException {
    String name = "";
    String version = "";
    int base = attributes.size();
    in.seek(from);
    int outer = in.enter(length);
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> name = attributes.name();
        case 2 << 3 | BYTES -> version = attributes.name();
        case 3 << 3 | BYTES -> attributes.push();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    Scope scope = new Scope(name, version, attributes.popTo(base));
    return attributes.takeTooDeep() ? Optional.empty() : Optional.of(scope);
  }
}
