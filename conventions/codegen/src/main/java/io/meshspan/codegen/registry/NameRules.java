package io.meshspan.codegen.registry;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Naming rules: OpenTelemetry's for attributes, spans and metrics, Java's for the API. */
final class NameRules {
  private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9]*(_[a-z0-9]+)*");
  private static final Pattern WIRE_NAME = Pattern.compile(WORD + "(\\." + WORD + ")+");
  private static final Pattern JAVA_NAME = Pattern.compile("[a-z][A-Za-z0-9]*");
  private static final Pattern JAVA_TYPE = Pattern.compile("[A-Z][A-Za-z0-9]*");

  private static final Set<String> UNITS =
      words(
          """
          ms millis milliseconds us micros microseconds ns nanos nanoseconds
          s sec secs seconds minutes hours days
          bytes byte kb kib mb mib gb gib bits percent pct hz bps wei
          """);

  private static final String OBJECT_METHODS =
      " getClass hashCode equals toString notify notifyAll wait clone finalize";

  private static final Set<String> SPAN_METHODS =
      words(
          """
          nodeId failed attribute event link trace context span run call callAsync result close
          closeAt isOff measure setText setTexts setLong setDouble setBoolean setEnum setOutcome self
          setLongs failedWithoutMessage isRecording
          """
              + OBJECT_METHODS);

  private static final Set<String> FAMILY_METHODS =
      words(
          "with continuing root linkedTo startedAt as detached isOff start record self of"
              + OBJECT_METHODS);

  /** Packages and methods of the API. */
  private static final Set<String> API_NAMES =
      words(
          """
          core catalog propagation annotation attributes processor of global rejections
          wait notify clone finalize
          """);

  /** Types that generated sources use without importing them, or import. */
  private static final Set<String> JAVA_TYPES =
      words(
          """
          AttributeKey Attributes Boolean Class Character Double Enum Error Exception Float Integer
          Iterable List Long Math MetricType Module Number Object Optional Override Package Process
          Record Runnable Runtime Short SpanFamily SpanKind SpanStart SpanType String System Thread
          Throwable TypedSpan Void WireValue Deprecated Meshspan MeshspanExtension OwnFamily
          SpanAssert SpansAssert
          """);

  private NameRules() {}

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  static boolean isWireName(String name) {
    return WIRE_NAME.matcher(name).matches();
  }

  static boolean isWord(String name) {
    return WORD.matcher(name).matches();
  }

  /** Finds a word in the name that is a unit. */
  static Optional<String> unitIn(String name) {
    return Arrays.stream(name.split("[._]", -1)).filter(UNITS::contains).findFirst();
  }

  static boolean isJavaName(String name) {
    return JAVA_NAME.matcher(name).matches() && !SourceVersion.isKeyword(name);
  }

  static boolean isFreeSetter(String name) {
    return !SPAN_METHODS.contains(name);
  }

  static boolean isFreeOperation(String name) {
    return !FAMILY_METHODS.contains(name);
  }

  static boolean isFreeFamily(String id) {
    return !API_NAMES.contains(id) && !SourceVersion.isKeyword(id.replace("_", ""));
  }

  static boolean isFreeType(String name) {
    return JAVA_TYPE.matcher(name).matches() && !JAVA_TYPES.contains(name);
  }

  /** Removes a prefix and its dot. */
  static String without(String prefix, String name) {
    return name.startsWith(prefix + ".") ? name.substring(prefix.length() + 1) : name;
  }
}
