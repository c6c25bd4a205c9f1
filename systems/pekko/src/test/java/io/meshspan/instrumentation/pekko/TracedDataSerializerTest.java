package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.ddata.GSet;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.RequiresCausalDeliveryOfDeltas;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TracedDataSerializerTest {
  private static final Key<TracedData<GSet<String>>> NAMES = TracedData.key("names");
  private static final UpdateContext CAUSE =
      new UpdateContext(TracedDataLawsTest.traceOf(7), Instant.ofEpochSecond(1_700_000_000, 5_000));

  private PekkoCluster.Node node;
  private TracedDataSerializer serializer;
  private TracedData<GSet<String>> traced;

  @BeforeAll
  void start() {
    node = new PekkoCluster().join("node-1");
    ActorSystem system = node.system;
    serializer = new TracedDataSerializer((ExtendedActorSystem) system);
    traced =
        new TracedData<>(
            node.tracing(),
            NAMES.id(),
            GSet.<String>create().add("one").add("two").resetDelta(),
            RecentUpdates.of(List.of(CAUSE)),
            RecentUpdates.NONE,
            TracedData.Origin.LOCAL);
  }

  @AfterAll
  void stop() {
    node.stop();
  }

  @Test
  void isRegisteredWithPekko() {
    assertThat(SerializationExtension.get(node.system).findSerializerFor(traced))
        .isInstanceOf(TracedDataSerializer.class);
  }

  @Test
  void dataAndCausesRoundTrip() throws NotSerializableException {
    Object read = serializer.fromBinary(serializer.toBinary(traced), serializer.manifest(traced));

    assertThat(read).isEqualTo(traced);
    assertThat(((TracedData<?>) read).updates().newest()).containsExactly(CAUSE);
  }

  @Test
  void deltasRoundTripWithTheirDeliveryRequirement() throws Exception {
    TracedDelta<ORSet<String>> ordered =
        TracedDelta.of(
            node.tracing(),
            "names",
            ORSet.<String>create().add(node.self(), "one").delta().get(),
            RecentUpdates.of(List.of(CAUSE)));
    TracedDelta<GSet<String>> unordered =
        TracedDelta.of(
            node.tracing(),
            "names",
            GSet.<String>create().add("one").delta().get(),
            RecentUpdates.NONE);

    assertThat(again(ordered))
        .isEqualTo(ordered)
        .isInstanceOf(RequiresCausalDeliveryOfDeltas.class);
    assertThat(((TracedDelta<?>) again(ordered)).updates().newest()).containsExactly(CAUSE);
    assertThat(again(unordered))
        .isEqualTo(unordered)
        .isNotInstanceOf(RequiresCausalDeliveryOfDeltas.class);
    assertThat(SerializationExtension.get(node.system).findSerializerFor(ordered))
        .isInstanceOf(TracedDataSerializer.class);
  }

  private Object again(Object value) throws NotSerializableException {
    return serializer.fromBinary(serializer.toBinary(value), serializer.manifest(value));
  }

  @Test
  void equalValuesHaveEqualBytes() {
    TracedData<GSet<String>> again =
        new TracedData<>(
            node.tracing(),
            "names",
            traced.data(),
            traced.updates(),
            RecentUpdates.NONE,
            TracedData.Origin.REMOTE);

    assertThat(serializer.toBinary(again)).isEqualTo(serializer.toBinary(traced));
  }

  @Test
  void anUnknownVersionIsRejected() {
    byte[] bytes = serializer.toBinary(traced);

    assertThatThrownBy(() -> serializer.fromBinary(bytes, "2"))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("version");
  }

  @Test
  void truncatedBytesAreRejected() {
    byte[] bytes = serializer.toBinary(traced);

    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> serializer.fromBinary(cut, "1"))
          .as("%d of %d bytes", length, bytes.length)
          .isInstanceOf(NotSerializableException.class);
    }
  }

  @Test
  void invalidTraceContextsAreSkippedAndTheValueIsKept() throws IOException {
    for (int length : new int[] {0, 26, 5_000}) {
      TracedData<?> read = readWithCauses(1, 0, new byte[length]);

      assertThat(read.data()).isEqualTo(traced.data());
      assertThat(read.updates().newest()).isEmpty();
    }
  }

  @Test
  void tooManyCausesAreCutAndTheValueIsKept() throws IOException {
    TracedData<?> read = readWithCauses(255, 0, CAUSE.trace().toBytes());

    assertThat(read.data()).isEqualTo(traced.data());
    assertThat(read.updates().newest()).hasSize(RecentUpdates.MAX_SIZE);
  }

  @Test
  void aValueWithAnyTimeCanBeWrittenAgain() throws IOException {
    for (long micros : new long[] {Long.MIN_VALUE, -1, Long.MAX_VALUE}) {
      TracedData<?> read = readWithCauses(1, micros, CAUSE.trace().toBytes());

      assertThat(((TracedData<?>) again(read)).updates()).isEqualTo(read.updates());
    }
  }

  /** Reads the test's value with other causes, which are a microsecond apart. */
  private TracedData<?> readWithCauses(int count, long micros, byte[] context) throws IOException {
    byte[] plain = serializer.toBinary(node.tracing().traced(NAMES, traced.data()));
    int countOffset = 3 + NAMES.id().length();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(plain, 0, countOffset);
    out.writeByte(count);
    for (int i = 0; i < count; i++) {
      out.writeLong(micros + i);
      out.writeShort(context.length);
      out.write(context);
    }
    out.write(plain, countOffset + 1, plain.length - countOffset - 1);
    return (TracedData<?>) serializer.fromBinary(bytes.toByteArray(), "1");
  }

  @Test
  void damagedBytesAreReadOrRejected() {
    byte[] bytes = serializer.toBinary(traced);
    long seed = Long.getLong("test.seed", 20_261_127L);
    Random random = new Random(seed);

    for (int round = 0; round < 2_000; round++) {
      byte[] damaged = bytes.clone();
      for (int flips = random.nextInt(4); flips >= 0; flips--) {
        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      }
      assertThatCode(() -> readOrRefused(damaged)).as("seed %d", seed).doesNotThrowAnyException();
    }
  }

  private void readOrRefused(byte[] damaged) {
    try {
      assertThat(serializer.toBinary(serializer.fromBinary(damaged, "1"))).isNotEmpty();
    } catch (NotSerializableException e) {
      assertThat(e).hasMessageContaining("traced data");
    }
  }
}
