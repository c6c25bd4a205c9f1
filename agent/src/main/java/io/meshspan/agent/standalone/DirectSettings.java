package io.meshspan.agent.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.sdk.export.Connector;
import io.meshspan.sdk.export.TokenFile;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The settings of a {@link DirectSender}, read as the SDK would read them. */
final class DirectSettings {
  private static final Pattern OF_SDK =
      Pattern.compile("(otel|meshspan|jaeger)\\..*|[^=]*redac.*", Pattern.DOTALL);

  /** Settings that are honoured or have no effect on the span, and Kubernetes' service links. */
  private static final Pattern SUPPORTED =
      Pattern.compile(
          """
          (?xs) otel\\.exporter\\.otlp\\..* | otel\\.(service\\.name|resource\\.attributes)=.*
          | otel\\.traces\\.exporter=otlp | otel\\.sdk\\.disabled=false
          | otel\\.(bsp|blrp|metric|logs|propagators|traces\\.sampler|instrumentation).*
          | meshspan\\.(token|node|evidence|pause|sampling|tail|span|spool|exporter)\\..*
          | [^=]*\\.(service\\.(host|port)|port\\.\\d|port=tcp:).*
          """);

  private static final List<String> OF_STRICT_PRIVACY =
      List.of("meshspan.privacy", "meshspan.redaction.key", "meshspan.redaction.key.file");

  /** Settings with which spans may go elsewhere than to the OTLP endpoint. */
  private static final Pattern OTHER_ROUTE =
      Pattern.compile("(?s)otel\\.traces\\.exporter=(?!otlp$).*|meshspan\\.spool\\.directory=.*");

  /** After this, an exit would have no time left to start an SDK. */
  private static final int PROBE_MILLIS = 1_000;

  private final Map<String, String> values = new HashMap<>();

  /** A later source overrides an earlier one. An empty value unsets a setting. */
  DirectSettings(Map<?, ?>... sources) {
    for (Map<?, ?> source : sources) {
      for (Map.Entry<?, ?> each : source.entrySet()) {
        values.put(InheritedSettings.property(each.getKey()), each.getValue().toString().strip());
      }
    }
  }

  /** False if only the SDK knows whether and how to send, as with gRPC, a proxy or redaction. */
  boolean isSupported() {
    if (isStrict()
        && (get("meshspan.redaction.key") + get("meshspan.redaction.key.file")).isEmpty()) {
      return false; // the SDK rejects it
    }
    for (Map.Entry<String, String> each : values.entrySet()) {
      if (!each.getValue().isEmpty()
          && !(isStrict() && OF_STRICT_PRIVACY.contains(each.getKey()))
          && OF_SDK.matcher(each.getKey()).matches()
          && !SUPPORTED.matcher(String.join("=", each.getKey(), each.getValue())).matches()) {
        return false;
      }
    }
    try {
      return isSupported(url());
    } catch (IllegalArgumentException e) {
      return false; // the SDK says which setting is invalid
    }
  }

  /**
   * Connects to the receiver of an SDK, unless only the SDK knows where it is.
   *
   * @throws IOException if it is unreachable, and no spool would keep the spans
   */
  void probe() throws IOException {
    for (Map.Entry<String, String> each : values.entrySet()) {
      if (!each.getValue().isEmpty()
          && OTHER_ROUTE.matcher(String.join("=", each.getKey(), each.getValue())).matches()) {
        return;
      }
    }
    if (otlp("endpoint").matches("https?://[\\w.:/-]+")
        && url().getHost() != null
        && isDirect(url())) {
      new Connector().connect(url(), Proxy.NO_PROXY, PROBE_MILLIS).close();
    }
  }

  private static boolean isDirect(URI url) {
    ProxySelector proxies = ProxySelector.getDefault();
    return proxies == null || proxies.select(url).equals(List.of(Proxy.NO_PROXY));
  }

  private boolean isSupported(URI url) {
    Set<String> resource = pairs(get("otel.resource.attributes")).keySet();
    return url.toString().matches("https?://[^@?#]+")
        && url.getHost() != null
        && (otlp("protocol").isEmpty()
            ? url.getPort() != 4317
            : otlp("protocol").equals("http/protobuf"))
        && otlp("client.key").isEmpty() == otlp("client.certificate").isEmpty()
        && isDirect(url)
        && (resource.isEmpty()
            || Collections.disjoint(resource, SpanCatalog.sensitiveAttributes()));
  }

  boolean isStrict() {
    return get("meshspan.privacy").equalsIgnoreCase("strict");
  }

  URI url() {
    String endpoint = otlp("endpoint").isEmpty() ? "http://localhost:4318" : otlp("endpoint");
    boolean isComplete = !get("otel.exporter.otlp.traces.endpoint").isEmpty();
    return URI.create(isComplete ? endpoint : endpoint.replaceFirst("/?$", "/v1/traces"));
  }

  Map<String, String> headers() {
    Map<String, String> headers = pairs(otlp("headers"));
    String tokenFile = get("meshspan.token.file");
    if (!tokenFile.isEmpty()) {
      headers.keySet().removeIf("authorization"::equalsIgnoreCase);
      headers.putAll(new TokenFile(Path.of(tokenFile)).headers());
    }
    return headers;
  }

  Map<String, String> resource(String service) {
    Map<String, String> resource = pairs(get("otel.resource.attributes").replace("+", "%2B"));
    resource.remove("mesh.node.id"); // the process is pending
    String given = get("otel.service.name");
    resource.put(
        "service.name", given.isEmpty() ? resource.getOrDefault("service.name", service) : given);
    return resource;
  }

  /** The setting for traces, or else that for all signals; "" if neither is set. */
  String otlp(String name) {
    String own = get("otel.exporter.otlp.traces.".concat(name));
    return own.isEmpty() ? get("otel.exporter.otlp.".concat(name)) : own;
  }

  private String get(String property) {
    return values.getOrDefault(property, "");
  }

  private static Map<String, String> pairs(String list) {
    Map<String, String> pairs = new HashMap<>();
    for (String pair : list.split(",", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2 && !parts[1].isBlank()) {
        pairs.put(parts[0].strip(), URLDecoder.decode(parts[1].strip(), UTF_8));
      }
    }
    return pairs;
  }
}
