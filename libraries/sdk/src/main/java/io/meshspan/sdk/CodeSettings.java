package io.meshspan.sdk;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Settings made in code, which the environment overrides. Contains only JDK types, so that a
 * builder works with any version of OpenTelemetry on the class path. Immutable.
 *
 * @param settings by property or variable name
 * @param resource resource attributes
 * @param clockOffset added to all timestamps of exported spans
 * @param tls supplies the client's TLS context for OTLP over HTTP
 */
record CodeSettings(
    Map<String, String> settings,
    Map<String, String> resource,
    Optional<Supplier<Duration>> clockOffset,
    Optional<Supplier<SSLContext>> tls) {
  CodeSettings {
    settings = Map.copyOf(settings);
    resource = Map.copyOf(resource);
  }

  static CodeSettings none() {
    return new CodeSettings(Map.of(), Map.of(), Optional.empty(), Optional.empty());
  }

  CodeSettings with(Map<String, String> more) {
    return new CodeSettings(merged(settings, more), resource, clockOffset, tls);
  }

  CodeSettings withResource(Map<String, String> more) {
    return new CodeSettings(settings, merged(resource, more), clockOffset, tls);
  }

  CodeSettings withClockOffset(Supplier<Duration> offset) {
    return new CodeSettings(settings, resource, Optional.of(offset), tls);
  }

  CodeSettings withTls(Supplier<SSLContext> context) {
    return new CodeSettings(settings, resource, clockOffset, Optional.of(context));
  }

  private static Map<String, String> merged(Map<String, String> base, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(base);
    all.putAll(more);
    return all;
  }
}
