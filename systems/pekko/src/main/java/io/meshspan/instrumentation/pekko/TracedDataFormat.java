package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.util.Try;

/**
 * Serializes a {@link TracedData}, or a {@link TracedDelta} with the delta of the wrapped value, in
 * big-endian order:
 *
 * <pre>
 * byte    version, 1
 * text    key (two bytes of length, modified UTF-8)
 * byte    number of causes, 0 to 16; for each:
 *   long    time of the update in microseconds since 1970
 *   short   length of the next field
 *   bytes   the trace context's binary encoding
 * int     Pekko's identifier of the serializer of the wrapped value
 * text    its manifest
 * int     length of the next field
 * bytes   the serialized value
 * </pre>
 *
 * An invalid trace context is skipped, and the value is kept. Other invalid input throws the
 * exception by which Pekko drops the message.
 */
final class TracedDataFormat {
  private static final String WHOLE = "1";
  private static final String DELTA = "delta-1";

  private final ExtendedActorSystem system;

  TracedDataFormat(ExtendedActorSystem system) {
    this.system = system;
  }

  static String manifest(Object value) {
    return value instanceof TracedDelta ? DELTA : WHOLE;
  }

  byte[] toBinary(Object value) {
    return value instanceof TracedDelta<?> delta
        ? toBinary(delta.key(), delta.causes(), delta.delta())
        : toBinary((TracedData<?>) value);
  }

  private byte[] toBinary(TracedData<?> traced) {
    return toBinary(traced.key(), traced.causes(), traced.data());
  }

  private byte[] toBinary(String key, Causes causes, ReplicatedData within) {
    // Outside the try block, so that an exception of the value's serializer is passed on unchanged.
    Serializer serializer = serialization().findSerializerFor(within);
    String manifest = Serializers.manifestFor(serializer, within);
    byte[] serialized = serializer.toBinary(within);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(serialized.length + 128);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(1);
      out.writeUTF(key);
      write(causes, out);
      out.writeInt(serializer.identifier());
      out.writeUTF(manifest);
      out.writeInt(serialized.length);
      out.write(serialized);
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }

  private static void write(Causes causes, DataOutputStream out) throws IOException {
    out.writeByte(causes.newest().size());
    for (Cause cause : causes.newest()) {
      // ChronoUnit.MICROS.between overflows after 292 years, and a peer can send any time.
      Instant madeAt = cause.madeAt();
      out.writeLong(madeAt.getEpochSecond() * 1_000_000 + madeAt.getNano() / 1_000);
      byte[] context = cause.trace().toBytes();
      out.writeShort(context.length);
      out.write(context);
    }
  }

  Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      boolean isDelta = DELTA.equals(manifest);
      if (!(isDelta || WHOLE.equals(manifest)) || in.readByte() != 1) {
        throw new NotSerializableException("traced data has an unknown version");
      }
      String key = in.readUTF();
      Causes causes = readCauses(in);
      ReplicatedData data = readData(in);
      return isDelta ? delta(key, data, causes) : fullState(key, data, causes);
    } catch (NotSerializableException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw failure("traced data is invalid", e);
    }
  }

  private Object fullState(String key, ReplicatedData data, Causes causes) {
    return new TracedData<>(
        PekkoTracing.get(system), key, data, causes, Causes.NONE, TracedData.Origin.ARRIVED);
  }

  private Object delta(String key, ReplicatedData data, Causes causes)
      throws NotSerializableException {
    if (data instanceof ReplicatedDelta delta) {
      return TracedDelta.of(PekkoTracing.get(system), key, delta, causes);
    }
    throw new NotSerializableException("a traced delta does not contain a delta");
  }

  private static Causes readCauses(DataInputStream in) throws IOException {
    int count = in.readUnsignedByte();
    List<Cause> causes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      Instant madeAt = Instant.EPOCH.plus(in.readLong(), ChronoUnit.MICROS);
      TraceContext context = TraceContext.fromBytes(readBytes(in.readUnsignedShort(), in));
      if (context.isPresent()) {
        causes.add(new Cause(context, madeAt));
      }
    }
    return Causes.of(causes);
  }

  private ReplicatedData readData(DataInputStream in) throws IOException {
    int serializer = in.readInt();
    String manifest = in.readUTF();
    byte[] within = readBytes(in.readInt(), in);
    Try<Object> read = serialization().deserialize(within, serializer, manifest);
    if (read.isFailure()) {
      throw failure("traced data contains an invalid value", read.failed().get());
    }
    if (read.get() instanceof ReplicatedData replicated) {
      return replicated;
    }
    throw new NotSerializableException("traced data does not contain replicated data");
  }

  private static byte[] readBytes(int length, DataInputStream in) throws IOException {
    if (length < 0 || length > in.available()) {
      throw new NotSerializableException("traced data has a field of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  private static NotSerializableException failure(String message, Throwable cause) {
    NotSerializableException failure = new NotSerializableException(message + ": " + cause);
    failure.initCause(cause);
    return failure;
  }

  private Serialization serialization() {
    return SerializationExtension.get(system);
  }
}
