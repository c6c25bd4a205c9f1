package io.meshspan.bench.store;

import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SegmentSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the size of the parts of a store's segments. */
final class SegmentBytes {
  private SegmentBytes() {}

  /** Returns the bytes per span of each part, the largest first. Nothing may write meanwhile. */
  static Map<String, Double> perSpan(Path store) throws IOException {
    Map<String, Double> bytes = new HashMap<>();
    long spans = 0;
    for (Path file : segments(store)) {
      Segment segment = Segment.open(file, 0);
      spans += segment.spans();
      SegmentSizes.of(segment)
          .forEach((part, length) -> bytes.merge(part, length.doubleValue(), Double::sum));
    }
    double divisor = Math.max(1, spans);
    Map<String, Double> perSpan = new LinkedHashMap<>();
    bytes.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .forEach(part -> perSpan.put(part.getKey(), part.getValue() / divisor));
    return perSpan;
  }

  private static List<Path> segments(Path store) throws IOException {
    try (Stream<Path> files = Files.walk(store)) {
      return files.filter(path -> path.toString().endsWith(".segment")).toList();
    }
  }
}
