package io.meshspan.model.runtime;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import java.util.List;
import java.util.stream.IntStream;

/** One resource of a {@code runtime.resources}. The limit is 0 if none is known. */
public record ResourceUse(String name, long used, long limit) {
  /** A rate that was measured across a pause may exceed what the CPUs can do. */
  public ResourceUse {
    used = name.equals("processors") && limit > 0 ? Math.min(used, limit) : used;
  }

  public static List<ResourceUse> read(SpanFields span) {
    List<String> names = span.texts(AttributeNames.RUNTIME_RESOURCES_NAMES);
    long[] used = span.numbers(AttributeNames.RUNTIME_RESOURCES_USED, names.size());
    long[] limits = span.numbers(AttributeNames.RUNTIME_RESOURCES_LIMITS, names.size());
    return IntStream.range(0, Math.min(names.size(), 64))
        .filter(i -> used[i] >= 0)
        .mapToObj(i -> new ResourceUse(names.get(i), used[i], Math.max(0, limits[i])))
        .toList();
  }

  /** Its name without a mount point. */
  public String type() {
    return name.split(" ", 2)[0];
  }

  /** For example {@code file descriptors}. */
  public String title() {
    String line = CodeNames.line(name, 120);
    return switch (type()) {
      case "heap" -> "heap after GC";
      case "descriptors" -> "file descriptors";
      case "processors" -> "CPUs";
      case "allocation" -> "allocation rate";
      case "disk" -> "disk I/O";
      case "volume" -> line.replaceFirst("volume", "disk space on");
      default -> line.replace('_', ' ');
    };
  }

  /** For example {@code 310 of 4,096 (8 %)}. */
  public String figures() {
    String share = " (" + Amounts.percent((double) used / Math.max(1, limit)) + ")";
    return amount((double) used) + (limit > 0 ? " of " + amount((double) limit) + share : "");
  }

  /** What {@code used} and {@code limit} count. */
  public enum Unit {
    COUNT,
    BYTES,
    BYTES_PER_SECOND,
    MILLICORES
  }

  public Unit unit() {
    return switch (type()) {
      case "processors" -> Unit.MILLICORES;
      case "allocation" -> Unit.BYTES_PER_SECOND;
      case "heap", "metaspace", "volume" -> Unit.BYTES;
      default -> type().endsWith("memory") ? Unit.BYTES : Unit.COUNT;
    };
  }

  /** Writes a value with this resource's unit. */
  public String amount(double value) {
    return switch (unit()) {
      case MILLICORES -> Amounts.number(value / 1000);
      case BYTES_PER_SECOND -> Amounts.bytes(value) + "/s";
      case BYTES -> Amounts.bytes(value);
      case COUNT -> Amounts.number(value);
    };
  }
}
