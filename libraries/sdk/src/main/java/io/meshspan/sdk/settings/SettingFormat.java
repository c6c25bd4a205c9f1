package io.meshspan.sdk.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How a setting's values are parsed, checked and written.
 *
 * @param allowed the allowed values, phrased to follow "must be"
 * @param read parses the value of a property that is set
 * @param isValid checks a parsed value
 * @param write converts a value to the text that sets it
 * @param masked hides secrets in a text for logs and reports
 * @param canonical normalizes the text before it is parsed
 */
record SettingFormat<T>(
    String allowed,
    BiFunction<ConfigProperties, String, T> read,
    Predicate<T> isValid,
    Function<T, String> write,
    Function<String, String> masked,
    Function<String, String> canonical) {
  private static final Pattern CREDENTIALS = Pattern.compile("//[^/@\\s]*@");
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:[\\w.-]+|\\[[0-9a-fA-F:.]+]):[0-9]+(?:/\\S*)?");
  private static final Pattern QUERY = Pattern.compile("(?<=\\S)\\?\\S+");
  private static final Pattern HEADER_NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+"); // RFC 9110
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\t -~]*");
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{64}");
  private static final String NOT_SHOWN = "(not shown)";

  /** Longer durations overflow when they are added to a time in nanoseconds. */
  private static final Duration MAX_DURATION = Duration.ofDays(365);

  private static final Duration MILLISECOND = Duration.ofMillis(1);

  private static <T> SettingFormat<T> of(
      String allowed,
      BiFunction<ConfigProperties, String, T> read,
      Predicate<T> isValid,
      Function<T, String> write) {
    return new SettingFormat<>(
        allowed, read, isValid, write, Function.identity(), Function.identity());
  }

  private SettingFormat<T> normalized(Function<String, String> canonicalForm) {
    return new SettingFormat<>(allowed, read, isValid, write, masked, canonicalForm);
  }

  private static String lowerCase(String value) {
    return value.toLowerCase(Locale.ROOT);
  }

  static SettingFormat<String> text(String allowed) {
    return of(allowed, ConfigProperties::getString, value -> true, Function.identity());
  }

  /** A name in lower case; extensions may define more than those listed. */
  static SettingFormat<String> name(String allowed) {
    return text(allowed).normalized(SettingFormat::lowerCase);
  }

  /** A value that is always masked. */
  static SettingFormat<String> secret(String allowed) {
    return new SettingFormat<>(
        allowed,
        ConfigProperties::getString,
        value -> true,
        Function.identity(),
        value -> NOT_SHOWN,
        Function.identity());
  }

  /**
   * Headers, always masked. A literal + is encoded, since OpenTelemetry's SDK decodes it as a
   * space.
   */
  static SettingFormat<String> headers(String allowed) {
    return new SettingFormat<>(
        allowed,
        SettingFormat::checkedHeaders,
        value -> true,
        Function.identity(),
        value -> NOT_SHOWN,
        value -> value.replace("+", "%2B"));
  }

  /** An HTTP client would reject an invalid header in each request, and log its value. */
  private static String checkedHeaders(ConfigProperties settings, String property) {
    settings
        .getMap(property)
        .forEach(
            (name, value) -> {
              if (!HEADER_NAME.matcher(name).matches()
                  || !HEADER_VALUE.matcher(URLDecoder.decode(value, UTF_8)).matches()) {
                throw new ConfigurationException("invalid header");
              }
            });
    return settings.getString(property);
  }

  /** The name of a file for TLS. It is masked if it looks like the file's content. */
  static SettingFormat<String> tlsFile(String allowed, Predicate<String> isValid) {
    return new SettingFormat<>(
        allowed,
        ConfigProperties::getString,
        isValid,
        Function.identity(),
        value -> value.contains("-----") || BASE64.matcher(value).find() ? NOT_SHOWN : value,
        Function.identity());
  }

  /** A URL whose credentials and query are masked. */
  static SettingFormat<String> address(String allowed, Predicate<String> isValid) {
    return new SettingFormat<>(
        allowed,
        ConfigProperties::getString,
        isValid,
        Function.identity(),
        SettingFormat::withoutCredentials,
        SettingFormat::withScheme);
  }

  /** OpenTelemetry's SDKs for other languages accept {@code localhost:4318} too. */
  private static String withScheme(String address) {
    return HOST_AND_PORT.matcher(address).matches() ? "http://" + address : address;
  }

  static String withoutCredentials(String text) {
    String anonymous = CREDENTIALS.matcher(text).replaceAll("//(not shown)@");
    return QUERY.matcher(anonymous).replaceAll("?(not shown)");
  }

  /** One of these words, in any letter case. */
  static SettingFormat<String> oneOf(String... words) {
    return of(
            words.length == 1
                ? words[0]
                : String.join(", ", Arrays.copyOf(words, words.length - 1))
                    + " or "
                    + words[words.length - 1],
            (all, name) -> lowerCase(all.getString(name, "")),
            List.of(words)::contains,
            Function.identity())
        .normalized(SettingFormat::lowerCase);
  }

  static SettingFormat<List<String>> list(String allowed) {
    return of(allowed, ConfigProperties::getList, value -> true, value -> String.join(",", value));
  }

  /** Comma-separated names in lower case; extensions may define more than those listed. */
  static SettingFormat<List<String>> names(String allowed) {
    return list(allowed).normalized(SettingFormat::lowerCase);
  }

  static SettingFormat<Map<String, String>> pairs(
      String allowed, Predicate<Map<String, String>> isValid) {
    return of(
        allowed,
        ConfigProperties::getMap,
        isValid,
        value ->
            value.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(",")));
  }

  static SettingFormat<Integer> integer(int min, int max) {
    return of(
        "a whole number, " + range(min, max, Integer.MAX_VALUE),
        ConfigProperties::getInt,
        value -> value >= min && value <= max,
        String::valueOf);
  }

  static SettingFormat<Long> bytes(long min) {
    return of(
        "a number of bytes, " + range(min, Long.MAX_VALUE, Long.MAX_VALUE),
        ConfigProperties::getLong,
        value -> value >= min,
        String::valueOf);
  }

  private static String range(long min, long max, long unlimited) {
    return max == unlimited ? min + " or more" : min + " to " + max;
  }

  static SettingFormat<Double> number(String allowed, Predicate<Double> isValid) {
    return of(
        allowed,
        ConfigProperties::getDouble,
        isValid,
        value -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString());
  }

  /** A duration of at least a millisecond, which is also the unit if none is given. */
  static SettingFormat<Duration> duration() {
    return duration("1ms to 365d", time -> time.compareTo(MILLISECOND) >= 0);
  }

  /** Like {@link #duration()}, or zero, which has this meaning. */
  static SettingFormat<Duration> durationOrZero(String meaning) {
    return duration(
        "1ms to 365d, or 0 (" + meaning + ")",
        time -> time.isZero() || time.compareTo(MILLISECOND) >= 0);
  }

  private static SettingFormat<Duration> duration(String range, Predicate<Duration> isLongEnough) {
    return of(
        "a duration from " + range,
        ConfigProperties::getDuration,
        time -> isLongEnough.test(time) && time.compareTo(MAX_DURATION) <= 0,
        SettingFormat::written);
  }

  private static String written(Duration time) {
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }

  static SettingFormat<Path> path(String allowed) {
    return of(allowed, (all, name) -> Path.of(all.getString(name)), value -> true, Path::toString);
  }
}
