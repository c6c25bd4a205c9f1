package io.meshspan.sdk;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains a {@link LinkageError} from incompatible versions on the class path. */
final class ClassPathProblem {
  /** The version of OpenTelemetry that this SDK is built and tested with. */
  static final String OPENTELEMETRY = "1.68.0";

  private static final List<String> SDK_CLASSES =
      List.of(
          "io.opentelemetry.sdk.common.CompletableResultCode",
          "io.opentelemetry.sdk.trace.SdkTracerProvider",
          "io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk",
          "io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter");

  private ClassPathProblem() {}

  static String of(LinkageError error) {
    return outdatedVersion()
        .map(
            version ->
                String.format(
                    "OpenTelemetry on the class path is %s, and meshspan-sdk needs %s or newer."
                        + " With Spring Boot set the property opentelemetry.version to it;"
                        + " elsewhere import meshspan-bom before all other BOMs",
                    version, OPENTELEMETRY))
        .orElseGet(
            () ->
                String.format(
                    "a library on the class path is missing or too old for OpenTelemetry %s (%s)",
                    OPENTELEMETRY, error));
  }

  /** The oldest version on the class path, if it is too old. */
  private static Optional<String> outdatedVersion() {
    return Stream.concat(
            Stream.of(OpenTelemetry.class, Context.class),
            SDK_CLASSES.stream().map(ClassPathProblem::load).filter(Objects::nonNull))
        .map(type -> type.getPackage().getImplementationVersion())
        .filter(Objects::nonNull)
        .min(Comparator.comparing(ClassPathProblem::numbers, Arrays::compare))
        .filter(version -> Arrays.compare(numbers(version), numbers(OPENTELEMETRY)) < 0);
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, ClassPathProblem.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  private static int[] numbers(String version) {
    return Stream.of(version.replaceFirst("[-+].*", "").split("\\."))
        .filter(part -> part.matches("[0-9]{1,9}"))
        .mapToInt(Integer::parseInt)
        .toArray();
  }
}
