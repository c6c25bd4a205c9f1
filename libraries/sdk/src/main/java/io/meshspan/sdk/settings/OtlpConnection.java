package io.meshspan.sdk.settings;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The endpoint and TLS files of one signal's OTLP exporter. Invalid ones are never ignored: the
 * data could go to another backend, or trust other certificates.
 */
public final class OtlpConnection {
  private static final String OTLP = "otlp";

  private final ConfigProperties settings;
  private final Setting<List<String>> exporters;
  private final String signal;

  private OtlpConnection(
      ConfigProperties settings, Setting<List<String>> exporters, String signal) {
    this.settings = settings;
    this.exporters = exporters;
    this.signal = signal;
  }

  /** The connection for spans. */
  public static OtlpConnection ofTraces(ConfigProperties settings) {
    return new OtlpConnection(settings, Settings.EXPORTERS, "traces");
  }

  /**
   * Turns off OTLP for metrics and logs if their connection is invalid, so that tracing goes on.
   *
   * @return the values to replace, by property
   */
  public static Map<String, String> withoutInvalidSignals(
      ConfigProperties settings, Fallbacks fallbacks) {
    Map<String, String> corrected = new HashMap<>();
    for (OtlpConnection connection :
        List.of(
            new OtlpConnection(settings, OpenTelemetrySettings.METRICS_EXPORTER, "metrics"),
            new OtlpConnection(settings, OpenTelemetrySettings.LOGS_EXPORTER, "logs"))) {
      try {
        connection.check();
      } catch (ConfigurationException e) {
        fallbacks.warn(e.getMessage() + ". No " + connection.signal + " are sent over OTLP.");
        List<String> others = new ArrayList<>(connection.exporterNames());
        others.remove(OTLP);
        corrected.put(
            connection.exporters.property(), others.isEmpty() ? "none" : String.join(",", others));
      }
    }
    return corrected;
  }

  /**
   * Removes the header Authorization from the requests with spans if a token file supplies it.
   * OpenTelemetry would send both values.
   *
   * @return the values to replace, by property; null unsets a property
   */
  public static Map<String, String> withoutReplacedToken(ConfigProperties settings) {
    if (!Settings.TOKEN_FILE.isGiven(settings)) {
      return Map.of();
    }
    Setting<String> ofAll = OpenTelemetrySettings.HEADERS;
    String headers = settings.getString(ofTraces(settings).inForce(ofAll).property(), "");
    String others = headers.replaceAll("(?i)(?<=^|,)\\s*authorization\\s*=[^,]*,?", "");
    if (others.equals(headers)) {
      return Map.of();
    }
    // Without any headers of their own, spans would get those for all signals again.
    Map<String, String> corrected = new HashMap<>();
    corrected.put(ofAll.property(), null);
    for (Setting<String> own : ofAll.listOfSignals()) {
      if (!own.isGiven(settings)) {
        corrected.put(own.property(), settings.getString(ofAll.property()));
      }
    }
    corrected.put(ofAll.ofSignal("traces.").property(), others);
    return corrected;
  }

  /** Whether a URL has the host of this connection, and is encrypted if this connection is. */
  public boolean isOnSameHost(String url) {
    String own =
        inForce(Settings.OTLP_ENDPOINT).given(settings).orElse(Settings.OTLP_ENDPOINT.otherwise());
    return host(own).equalsIgnoreCase(host(url))
        && (url.startsWith("https://") || clearTextEndpoint().isPresent());
  }

  /** {@link URI} has no host if its name contains an underscore. */
  private static String host(String url) {
    String authority = Objects.toString(URI.create(url).getRawAuthority(), "");
    String host = authority.replaceAll("^.*@|:[0-9]*$", "");
    return host.equals("127.0.0.1") ? "localhost" : host;
  }

  /** The file with the trusted certificates; empty for the JVM's trust store. */
  public Optional<String> trustedCertificates() {
    return inForce(OpenTelemetrySettings.CERTIFICATE).given(settings);
  }

  private List<String> exporterNames() {
    return exporters.given(settings).orElse(List.of(OTLP)); // OpenTelemetry's default
  }

  /** The setting for this signal if that is set, otherwise the one for all signals. */
  private Setting<String> inForce(Setting<String> ofAll) {
    Setting<String> own = ofAll.ofSignal(signal + ".");
    return own.isGiven(settings) ? own : ofAll;
  }

  /**
   * Checks the connection, if it is used.
   *
   * @throws ConfigurationException if a setting is invalid
   */
  void check() {
    if (!exporterNames().contains(OTLP)) {
      return;
    }
    Setting<String> endpoint = inForce(Settings.OTLP_ENDPOINT);
    String url = endpoint.given(settings).orElse("");
    if (inForce(Settings.OTLP_PROTOCOL).given(settings).equals(Optional.of("grpc"))
        && URI.create(url).getPath().length() > 1) {
      throw new ConfigurationException(
          endpoint + ": must have no path with the protocol grpc, got " + endpoint.shown(url));
    }
    inForce(OpenTelemetrySettings.CERTIFICATE).given(settings);
    Setting<String> key = inForce(OpenTelemetrySettings.CLIENT_KEY);
    Setting<String> certificate = inForce(OpenTelemetrySettings.CLIENT_CERTIFICATE);
    if (key.given(settings).isPresent() != certificate.given(settings).isPresent()) {
      throw new ConfigurationException(
          key + " and " + certificate + ": mutual TLS needs both, but only one is set");
    }
  }

  /** A setting with a file for TLS, if any is set. */
  public Optional<Setting<String>> tlsFile() {
    return Optional.of(inForce(OpenTelemetrySettings.CERTIFICATE))
        .filter(file -> file.isGiven(settings))
        .or(() -> Optional.of(inForce(OpenTelemetrySettings.CLIENT_KEY)))
        .filter(file -> file.isGiven(settings));
  }

  /** The setting with the endpoint, if the connection is used and not encrypted. */
  public Optional<Setting<String>> clearTextEndpoint() {
    Setting<String> endpoint = inForce(Settings.OTLP_ENDPOINT);
    String url = settings.getString(endpoint.property(), endpoint.otherwise());
    return exporterNames().contains(OTLP) && url.toLowerCase(Locale.ROOT).startsWith("http://")
        ? Optional.of(endpoint)
        : Optional.empty();
  }
}
