package io.meshspan.log.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FuzzerTest {
  private static final byte[] SEED = {0, 0, 0, 3, 1, 2, 3};

  @Test
  void aCrashIsReportedWithItsInput() {
    byte[][] last = new byte[1][];
    assertThatThrownBy(
            () ->
                run(
                    1,
                    input -> {
                      last[0] = input;
                      return input[3] > 0;
                    }))
        .hasRootCauseInstanceOf(ArrayIndexOutOfBoundsException.class)
        .hasMessageEndingWith("-Dfuzz.input=" + Base64.getEncoder().encodeToString(last[0]));
  }

  @Test
  void anAllocationOfAClaimedLengthIsReported() {
    byte[][] kept = new byte[1][];
    assertThatThrownBy(
            () ->
                run(
                    1,
                    input -> {
                      kept[0] = new byte[input.length > 0 && input[0] == 1 ? 20 << 20 : 0];
                      return true;
                    }))
        .hasMessageContaining("allocated 2");
  }

  @Test
  void aStackOverflowIsReported() {
    assertThatThrownBy(() -> run(1, input -> depth(input.length) > 0))
        .hasCauseInstanceOf(StackOverflowError.class);
  }

  private static int depth(int length) {
    return length == 1 ? 0 : 1 + depth(length - 2);
  }

  @Test
  void aMessageWithTheWordsOfALibraryIsReported() {
    assertThatThrownBy(
            () ->
                run(
                    1,
                    input -> {
                      throw new IOException(new EOFException());
                    }))
        .hasMessageContaining("not for users: java.io.EOFException");
  }

  @Test
  void anEndlessLoopIsReported() {
    Oracle endless =
        new Oracle(
            input -> {
              while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
              }
              return true;
            },
            IOException.class);

    assertThatThrownBy(
            () -> new Fuzzer(endless, Duration.ofMillis(10)).run(List.of(SEED), mutator(1), 1))
        .hasMessageContaining("hangs");
  }

  @Test
  void theSeedDecidesTheInputs() throws Exception {
    assertThat(inputs(1)).isEqualTo(inputs(1)).isNotEqualTo(inputs(2));
  }

  @Test
  void theDocumentedExceptionCountsAsRejected() throws Exception {
    int[] calls = {0};
    Fuzzer.Counts counts =
        run(
            1,
            input -> {
              if (calls[0]++ % 4 == 0) {
                throw new IOException("too short");
              }
              return true;
            });

    assertThat(List.of(counts.accepted(), counts.rejected())).containsExactly(750L, 250L);
  }

  private static List<ByteBuffer> inputs(long seed) throws InterruptedException {
    List<ByteBuffer> inputs = new ArrayList<>();
    run(seed, input -> inputs.add(ByteBuffer.wrap(input)));
    return inputs;
  }

  private static Fuzzer.Counts run(long seed, Oracle.Parser parser) throws InterruptedException {
    return new Fuzzer(new Oracle(parser, IOException.class), Duration.ofMinutes(1))
        .run(List.of(SEED), mutator(seed), 1_000);
  }

  private static Mutator mutator(long seed) {
    return new Mutator(seed, Mutator.Syntax.BINARY, List.of());
  }
}
