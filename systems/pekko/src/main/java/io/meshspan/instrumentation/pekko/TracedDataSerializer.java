package io.meshspan.instrumentation.pekko;

import java.io.NotSerializableException;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Registers {@link TracedDataFormat} with Pekko. Pekko creates every serializer when a system
 * starts, so this class must load without Distributed Data on the class path.
 */
final class TracedDataSerializer extends SerializerWithStringManifest {
  static final int IDENTIFIER = 16686;

  private final ExtendedActorSystem system;

  TracedDataSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object value) {
    return TracedDataFormat.manifest(value);
  }

  @Override
  public byte[] toBinary(Object value) {
    return new TracedDataFormat(system).toBinary(value);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    return new TracedDataFormat(system).fromBinary(bytes, manifest);
  }
}
