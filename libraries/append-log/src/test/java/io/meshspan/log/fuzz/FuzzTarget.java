package io.meshspan.log.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fuzz test of a parser; {@code docs/dev/fuzzing.md} has its checks and properties. */
public abstract class FuzzTarget {
  private final Mutator.Syntax syntax;
  private final Class<? extends Exception> rejection;

  /** A target whose parser may throw only this exception. */
  protected FuzzTarget(Mutator.Syntax syntax, Class<? extends Exception> rejection) {
    this.syntax = syntax;
    this.rejection = rejection;
  }

  /** A target whose parser never throws. */
  protected FuzzTarget(Mutator.Syntax syntax) {
    this(syntax, NeverThrown.class);
  }

  private static final class NeverThrown extends Exception {}

  /** Returns whether the input has valid content. Leaves it unchanged. */
  protected abstract boolean parse(byte[] input) throws Exception;

  /** Small valid inputs, the same in every run. */
  protected abstract List<byte[]> seeds() throws Exception;

  /** Wide and awkward inputs by name, each for a multiple of its usual size. */
  protected abstract Map<String, IntFunction<byte[]>> shapes();

  /** Words of the format that the seeds lack, separated by spaces. */
  protected String dictionary() {
    return "";
  }

  @Test
  protected final void mutatedInputsAreAcceptedOrRejectedWithinLimits() throws Exception {
    Oracle oracle = new Oracle(this::parse, rejection);
    List<byte[]> seeds = seeds();
    for (int i = 0; i < seeds.size(); i++) {
      assertThat(parse(seeds.get(i))).as("seed %d is valid", i).isTrue();
    }
    if (System.getProperty("fuzz.input") != null) {
      oracle.check(Base64.getDecoder().decode(System.getProperty("fuzz.input")));
      return;
    }
    long inputs = Long.getLong("fuzz.inputs", 2_000);
    Mutator mutator =
        new Mutator(
            Long.getLong("test.seed", 20_261_127L), syntax, List.of(dictionary().split("\\s+")));

    Fuzzer.Counts counts = new Fuzzer(oracle, Duration.ofSeconds(2)).run(seeds, mutator, inputs);

    assertThat(counts.accepted()).as("accepted of %d", inputs).isGreaterThan(inputs / 50);
    assertThat(counts.rejected()).as("rejected of %d", inputs).isPositive();
    report(
        String.format(
            Locale.ROOT,
            "counts %-16s %10d %10d %10d %9.1f%n",
            name(),
            inputs,
            counts.accepted(),
            counts.rejected(),
            counts.cpuNanos() / 1e3 / inputs));
    if (System.getProperty("fuzz.report") != null) {
      for (var shape : new TreeMap<>(shapes()).entrySet()) {
        report(
            String.format(
                Locale.ROOT,
                "growth %-16s %-22s %s%n",
                name(),
                shape.getKey(),
                Growth.of(oracle, shape.getValue())));
      }
    }
  }

  private String name() {
    return getClass().getSimpleName().replace("FuzzTest", "");
  }

  private static void report(String row) throws IOException {
    System.out.print(row);
    String file = System.getProperty("fuzz.report");
    if (file != null) {
      Files.writeString(Path.of(file), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  protected static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }

  protected static List<byte[]> texts(String... texts) {
    return Stream.of(texts).map(FuzzTarget::utf8).toList();
  }

  /** A shape of text that repeats a part. An {@code @} in it stands for its number. */
  protected static IntFunction<byte[]> repeated(String start, String part, int usual, String end) {
    return scale ->
        utf8(
            IntStream.range(0, usual * scale)
                .mapToObj(i -> part.replace("@", Integer.toString(100_000 + i)))
                .collect(Collectors.joining("", start, end)));
  }
}
