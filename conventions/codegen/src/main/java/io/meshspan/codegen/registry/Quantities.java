package io.meshspan.codegen.registry;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers with an optional unit, such as {@code 90s} or {@code 100MiB}. */
public final class Quantities {
  private static final Pattern TEXT = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,3})?)(\\D+)");
  private static final Map<String, Double> UNITS =
      Map.of(
          "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3_600.0, "d", 86_400.0, "%", 0.01, "KiB", 0x1p10,
          "MiB", 0x1p20, "GiB", 0x1p30);

  private Quantities() {}

  /** Returns the value in seconds or bytes, or as a share; empty if it is no quantity. */
  public static Optional<BigDecimal> valueOf(Object written) {
    if (written instanceof BigDecimal number) {
      return Optional.of(number);
    }
    Matcher text = TEXT.matcher(written.toString());
    return Optional.ofNullable(text.matches() ? UNITS.get(text.group(2)) : null)
        .map(
            unit ->
                new BigDecimal(text.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .stripTrailingZeros());
  }
}
