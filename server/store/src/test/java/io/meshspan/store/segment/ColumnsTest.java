package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values round-trip through every column encoding. */
final class ColumnsTest {
  private final DeflateCodec codec = new DeflateCodec();

  static List<Long> seeds() {
    return LongStream.concat(
            LongStream.rangeClosed(1, 10), LongStream.of(Long.getLong("test.seed", 20_261_127L)))
        .boxed()
        .toList();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void encodesNumbersOfAnyDistribution(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 300; round++) {
      LongSupplier numbers = distribution(random);
      int count = random.nextInt(4) == 0 ? random.nextInt(4) : random.nextInt(3_000);
      long[] values = LongStream.generate(numbers).limit(count).toArray();
      ByteWriter out = new ByteWriter();
      IntegerColumn.write(values, count, codec, out);
      out.int8(99);
      ByteReader in = new ByteReader(ByteBuffer.wrap(out.toBytes()));
      assertThat(IntegerColumn.read(in, count, codec)).as("seed %d", seed).isEqualTo(values);
      assertThat(in.int8()).isEqualTo(99);
      assertThat(out.size()).isLessThan(40 + 9 * count);
    }
  }

  private static LongSupplier distribution(Random random) {
    long constant = random.nextLong() >> random.nextInt(64);
    int bits = 1 + random.nextInt(63);
    long[] few = random.longs(1 + random.nextInt(300)).toArray();
    long[] next = {constant};
    return switch (random.nextInt(9)) {
      case 0 -> () -> constant;
      case 1 -> random::nextLong;
      case 2 -> () -> random.nextLong() >>> bits;
      case 3 -> () -> constant + random.nextInt(1 << (1 + bits % 20));
      case 4 -> () -> few[random.nextInt(few.length)];
      case 5 -> () -> next[0]++;
      case 6 -> () -> next[0] += random.nextInt(1 << (1 + bits % 20));
      case 7 -> () -> random.nextLong() >> random.nextInt(64);
      default -> () -> (long) Math.exp(random.nextGaussian() * 3 + 12);
    };
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void encodesAnyStrings(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 300; round++) {
      int kind = random.nextInt(6);
      List<String> values =
          IntStream.range(0, random.nextInt(200)).mapToObj(i -> text(kind, random)).toList();
      SegmentTablesWriter tables = new SegmentTablesWriter();
      ByteWriter out = new ByteWriter();
      StringColumn.write(values, tables, codec, out);
      ByteBuffer shared = ByteBuffer.wrap(tables.write(codec));
      ByteReader in = new ByteReader(ByteBuffer.wrap(out.toBytes()));
      StringColumn read =
          StringColumn.read(
              in,
              values.size(),
              SegmentTables.read(shared, tables.heapBytes(), codec).strings(),
              codec);
      List<String> back = IntStream.range(0, values.size()).mapToObj(read::value).toList();
      assertThat(back).as("seed %d", seed).isEqualTo(values);
      assertThat(in.atEnd()).isTrue();
    }
  }

  private static String text(int kind, Random random) {
    return switch (kind) {
      case 0 -> "0x" + Long.toHexString(random.nextLong());
      case 1 -> "node-" + random.nextInt(5);
      case 2 -> "";
      case 3 -> "spiffe://mesh.example/node/" + random.nextInt(1_000);
      case 4 -> new String(new char[] {(char) random.nextInt(0x10000)}).repeat(random.nextInt(9));
      default ->
          random
              .ints(random.nextInt(60), 0, 0x250)
              .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
              .toString();
    };
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void encodesNestedValues(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 500; round++) {
      AttributeValue value = value(random, 4);
      assertThat(NestedValue.read(NestedValue.write(value))).as("seed %d", seed).isEqualTo(value);
    }
  }

  private static AttributeValue value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 8)) {
      case 0 -> new AttributeValue.StringValue(text(random.nextInt(6), random));
      case 1 -> new AttributeValue.LongValue(random.nextLong());
      case 2 -> new AttributeValue.DoubleValue(Double.longBitsToDouble(random.nextLong()));
      case 3 -> new AttributeValue.BoolValue(random.nextBoolean());
      case 4 -> AttributeValue.BytesValue.of(new byte[random.nextInt(5)]);
      case 5 -> new AttributeValue.EmptyValue();
      case 6 -> new AttributeValue.ArrayValue(several(random, depth));
      default ->
          new AttributeValue.MapValue(
              several(random, depth).stream()
                  .map(each -> new Attribute(text(random.nextInt(6), random), each))
                  .toList());
    };
  }

  private static List<AttributeValue> several(Random random, int depth) {
    List<AttributeValue> values = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      values.add(value(random, depth - 1));
    }
    return values;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aStringFilterHasNoFalseNegativesAndFewFalsePositives(long seed) {
    Random random = new Random(seed);
    LongList hashes = new LongList();
    int count = 1 + random.nextInt(2_000);
    for (int i = 0; i < count; i++) {
      hashes.add(StringBloomFilter.hash("mesh.message.id", seed + "-" + i));
    }
    ByteWriter out = new ByteWriter();
    StringBloomFilter.write(hashes, out);
    StringBloomFilter filter = new StringBloomFilter(ByteBuffer.wrap(out.toBytes()));
    int others = 0;
    for (int i = 0; i < count; i++) {
      assertThat(filter.mayContain(StringBloomFilter.hash("mesh.message.id", seed + "-" + i)))
          .isTrue();
    }
    for (int i = 0; i < 20_000; i++) {
      others += filter.mayContain(StringBloomFilter.hash("mesh.source.id", seed + "-" + i)) ? 1 : 0;
    }
    assertThat(others).isLessThan(20_000 / 20 + 20_000 / Math.max(1, count / 4));
  }

  @Test
  void sharesAValueFromItsThirdBlockOnAndTellsEqualHashesApart() {
    SegmentTablesWriter tables = new SegmentTablesWriter();

    assertThat(Stream.of("Aa", "once", "Aa", "Aa", "BB", "Aa").map(tables::sharedValue))
        .containsExactly(0, 0, 0, 1, 0, 1);
  }
}
