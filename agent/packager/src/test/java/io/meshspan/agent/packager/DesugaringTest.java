package io.meshspan.agent.packager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DesugaringTest {
  @Test
  void lambdasAndRecordsGiveTheSameResultsAsWithInvokedynamic() throws Exception {
    Map<String, byte[]> files = desugared();
    ClassLoader loader =
        new ClassLoader(null) {
          @Override
          protected Class<?> findClass(String name) {
            byte[] file = files.get(name.replace('.', '/'));
            return defineClass(name, file, 0, file.length);
          }
        };
    var sample =
        (Supplier<?>) loader.loadClass(Sample.class.getName()).getConstructor().newInstance();

    assertThat(sample.get()).isEqualTo(new Sample().get());
  }

  @Test
  void leavesNoClassForTheJvmToGenerate() throws IOException {
    assertThat(desugared().values())
        .isNotEmpty()
        .allSatisfy(
            file ->
                assertThat(new String(file, StandardCharsets.ISO_8859_1))
                    .doesNotContain("LambdaMetafactory", "ObjectMethods"));
  }

  private static Map<String, byte[]> desugared() throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    for (Class<?> type : List.of(Sample.class, Named.class, Point.class, Empty.class)) {
      try (InputStream file =
          type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
        files.putAll(Desugaring.apply(file.readAllBytes()));
      }
    }
    return files;
  }

  record Point(boolean flag, char letter, byte small, long large, double ratio, String name) {}

  record Empty() {}

  interface Named {
    String name();

    default Named doubled() {
      return () -> name().repeat(2);
    }
  }

  /** Has each kind of target, capture and conversion. */
  public static final class Sample implements Supplier<List<Object>> {
    private final List<Object> results = new ArrayList<>();

    @Override
    public List<Object> get() {
      targets(1L << 40, 0.5, "text");
      conversions();
      records();
      return results;
    }

    private void targets(long large, double ratio, String text) {
      List<Supplier<Object>> all =
          List.of(
              () -> large * ratio,
              () -> List.of(text, large),
              text::length,
              results::size,
              ArrayList::new,
              this::last,
              () -> 7);
      all.forEach(each -> results.add(each.get()));
      results.add(constant().doubled().name());
      results.add(constant().equals(constant()));
      results.add(Stream.of(text).toArray(String[]::new).getClass());
    }

    private Object last() {
      return results.get(results.size() - 1);
    }

    private static Named constant() {
      return () -> "ab";
    }

    private void conversions() {
      results.add(Stream.of('a').mapToLong(Long::reverse).sum());
      results.add(Stream.of(-3).map(Long::toHexString).toList());
      results.add(Stream.of(Optional.of(5)).mapToLong(Optional::get).sum());
      results.add(IntStream.of(9).mapToDouble(Long::reverse).sum());
      IntStream.of(4).forEach(results::add);
      AtomicLong sum = new AtomicLong();
      IntStream.of(4).forEach(sum::addAndGet);
      results.add(sum.get());
    }

    private void records() {
      List<Object> all = new ArrayList<>(List.of(new Empty(), new Empty(), "other"));
      for (double ratio : new double[] {0.0, -0.0, Double.NaN, Double.NaN}) {
        all.add(new Point(true, 'x', (byte) -1, 1L << 40, ratio, null));
        all.add(new Point(true, 'x', (byte) -1, 1L << 40, ratio, "ab".repeat(2)));
      }
      for (Object one : all) {
        results.add(List.of(one.toString(), one.hashCode(), Objects.equals(one, null)));
        all.forEach(other -> results.add(one.equals(other)));
      }
    }
  }
}
