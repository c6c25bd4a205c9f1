package io.meshspan.backend.receive.ingest;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts JSON values, quoted or not. A result is empty if the value is not of that type.
 *
 * <p>Source: protobuf's "ProtoJSON Format".
 */
public final class JsonScalars {
  private static final int MAX_INTEGER_DIGITS = 20;
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(?=\\.?\\d)\\d{0,1000}+(?:\\.\\d{0,1000}+)?(?:[eE][+-]?\\d{1,9}+)?");

  private JsonScalars() {}

  /** Any value as text: lists and objects as JSON, and "" for null. */
  public static String text(JsonNode value) {
    return value.isContainerNode() ? value.toString() : value.isNull() ? "" : value.asText();
  }

  public static Optional<Boolean> bool(JsonNode value) {
    return switch (value.asText().strip().toLowerCase(Locale.ROOT)) {
      case "true", "1" -> Optional.of(true);
      case "false", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** A signed integer, also with an exponent or a fraction of zero. */
  public static Optional<Long> int64(JsonNode value) {
    return value.isLong()
        ? Optional.of(value.longValue())
        : integer(value).filter(number -> number.bitLength() < 64).map(BigInteger::longValue);
  }

  /** An unsigned integer. Values from 2^63 on are negative. */
  public static Optional<Long> uint64(JsonNode value) {
    return integer(value)
        .filter(number -> number.signum() >= 0 && number.bitLength() <= 64)
        .map(BigInteger::longValue);
  }

  private static Optional<BigInteger> integer(JsonNode value) {
    String text = value.asText().strip();
    if (isDigits(text)) {
      return Optional.of(new BigInteger(text));
    } else if (!NUMBER.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal number = new BigDecimal(text);
    if (number.signum() == 0) {
      return Optional.of(BigInteger.ZERO);
    }
    // Before any arithmetic, which would expand 1e999999999.
    int digits = number.precision() - number.scale();
    if (digits < 1 || digits > MAX_INTEGER_DIGITS) {
      return Optional.empty();
    }
    return Optional.of(number.toBigInteger())
        .filter(integer -> new BigDecimal(integer).compareTo(number) == 0);
  }

  /** The usual form, which needs no regular expression. */
  private static boolean isDigits(String text) {
    boolean isDigits = !text.isEmpty() && text.length() <= MAX_INTEGER_DIGITS;
    for (int i = 0; isDigits && i < text.length(); i++) {
      isDigits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    return isDigits;
  }

  /** A number, NaN or an infinity; the latter also as Go writes it. */
  public static Optional<Double> float64(JsonNode value) {
    if (value.isNumber()) {
      return Optional.of(value.doubleValue());
    }
    String text = value.asText().strip().toLowerCase(Locale.ROOT);
    return switch (text) {
      case "nan" -> Optional.of(Double.NaN);
      case "infinity", "+infinity", "inf", "+inf" -> Optional.of(Double.POSITIVE_INFINITY);
      case "-infinity", "-inf" -> Optional.of(Double.NEGATIVE_INFINITY);
      default -> Optional.of(text).filter(NUMBER.asMatchPredicate()).map(Double::valueOf);
    };
  }

  /** Standard or URL-safe base64, with or without padding. */
  public static Optional<byte[]> base64(JsonNode value) {
    try {
      return Optional.ofNullable(value.textValue())
          .map(text -> Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/')));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
