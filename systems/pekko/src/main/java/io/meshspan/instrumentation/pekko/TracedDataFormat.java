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
 * byte    number of updates, 0 to 16; for each:
 *   long    time of the update in microseconds since 1970
 *   short   length of the next field
 *   bytes   the trace context's binary encoding
 * int     Pekko's identifier of the serializer of the wrapped value
 * text    its manifest
 * int     length of the next field
 * bytes   the serialized value
 * </pre>
 *
 * An invalid trace context is skipped, and the value is kept. Other invalid input throws {@link
 * NotSerializableException}, so that Pekko drops the message.
 */
final class TracedDataFormat {
  private static final String FULL_STATE = "1";
  private static final String DELTA = "delta-1";

  private final ExtendedActorSystem system;

  TracedDataFormat(ExtendedActorSystem system) {
    this.system = system;
  }

  static String manifest(Object value) {
    return value instanceof TracedDelta ? DELTA : FULL_STATE;
  }

  byte[] toBinary(Object value) {
    return value instanceof TracedDelta<?> delta
        ? toBinary(delta.key(), delta.updates(), delta.delta())
        : toBinary((TracedData<?>) value);
  }

  private byte[] toBinary(TracedData<?> traced) {
    return toBinary(traced.key(), traced.updates(), traced.data());
  }

  private byte[] toBinary(String key, RecentUpdates updates, ReplicatedData wrapped) {
    // Outside the try block, so that an exception of the value's serializer is passed on unchanged.
    Serializer serializer = serialization().findSerializerFor(wrapped);
    String manifest = Serializers.manifestFor(serializer, wrapped);
    byte[] serialized = serializer.toBinary(wrapped);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(serialized.length + 128);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(1);
      out.writeUTF(key);
      write(updates, out);
      out.writeInt(serializer.identifier());
      out.writeUTF(manifest);
      out.writeInt(serialized.length);
      out.write(serialized);
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }

  private static void write(RecentUpdates updates, DataOutputStream out) throws IOException {
    out.writeByte(updates.newest().size());
    for (UpdateContext update : updates.newest()) {
      // ChronoUnit.MICROS.between overflows after 292 years, and a peer can send any time.
      Instant time = update.time();
      out.writeLong(time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000);
      byte[] context = update.trace().toBytes();
      out.writeShort(context.length);
      out.write(context);
    }
  }

  Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      boolean isDelta = DELTA.equals(manifest);
      if (!(isDelta || FULL_STATE.equals(manifest)) || in.readByte() != 1) {
        throw new NotSerializableException("traced data has an unknown version");
      }
      String key = in.readUTF();
      RecentUpdates updates = readUpdates(in);
      ReplicatedData data = readData(in);
      return isDelta ? delta(key, data, updates) : fullState(key, data, updates);
    } catch (NotSerializableException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw failure("traced data is invalid", e);
    }
  }

  private Object fullState(String key, ReplicatedData data, RecentUpdates updates) {
    return new TracedData<>(
        PekkoTracing.get(system), key, data, updates, RecentUpdates.NONE, TracedData.Origin.REMOTE);
  }

  private Object delta(String key, ReplicatedData data, RecentUpdates updates)
      throws NotSerializableException {
    if (data instanceof ReplicatedDelta delta) {
      return TracedDelta.of(PekkoTracing.get(system), key, delta, updates);
    }
    throw new NotSerializableException("a traced delta does not contain a delta");
  }

  private static RecentUpdates readUpdates(DataInputStream in) throws IOException {
    int count = in.readUnsignedByte();
    List<UpdateContext> updates = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      Instant time = Instant.EPOCH.plus(in.readLong(), ChronoUnit.MICROS);
      TraceContext context = TraceContext.fromBytes(readBytes(in.readUnsignedShort(), in));
      if (context.isPresent()) {
        updates.add(new UpdateContext(context, time));
      }
    }
    return RecentUpdates.of(updates);
  }

  private ReplicatedData readData(DataInputStream in) throws IOException {
    int serializer = in.readInt();
    String manifest = in.readUTF();
    byte[] wrapped = readBytes(in.readInt(), in);
    Try<Object> read = serialization().deserialize(wrapped, serializer, manifest);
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
