package io.meshspan.sdk.export;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Captures the sender that an OpenTelemetry exporter creates, with its endpoint, headers,
 * certificates, compression and retry policy. For one exporter.
 */
final class OtlpTransportCapture implements ComponentLoader {
  private static final String PROTOBUF = "application/x-protobuf";

  private final ComponentLoader components;
  private final ReceiverAddresses addresses;
  private Optional<OtlpTransport> transport = Optional.empty();

  OtlpTransportCapture(ComponentLoader components) {
    this(components, new ReceiverAddresses());
  }

  OtlpTransportCapture(ComponentLoader components, ReceiverAddresses addresses) {
    this.addresses = addresses;
    this.components = components;
  }

  /** The captured sender; empty if there are several providers, or if it sends JSON. */
  Optional<OtlpTransport> transport() {
    return transport;
  }

  @Override
  public <T> Iterable<T> load(Class<T> type) {
    List<T> found = ComponentLoader.loadList(components, type);
    if (found.size() != 1) { // a setting selects one of several by class name
      return found;
    }
    Object only = found.get(0);
    if (only instanceof HttpSenderProvider http) {
      HttpSenderProvider capturing =
          settings -> {
            HttpSender sender =
                select(
                    http,
                    settings.getRetryPolicy(),
                    () -> httpSender(settings),
                    () -> http.createSender(settings));
            if (settings.getContentType().equals(PROTOBUF)) {
              transport = Optional.of(OtlpTransport.over(sender));
            }
            return sender;
          };
      return List.of(type.cast(capturing));
    }
    if (only instanceof GrpcSenderProvider grpc) {
      GrpcSenderProvider capturing =
          settings -> {
            GrpcSender sender =
                select(
                    grpc,
                    settings.getRetryPolicy(),
                    () -> new OkHttpGrpcSender(settings, addresses),
                    () -> grpc.createSender(settings));
            transport = Optional.of(OtlpTransport.over(sender));
            return sender;
          };
      return List.of(type.cast(capturing));
    }
    return found;
  }

  /** OkHttp handles what is rare, such as a host name that {@link java.net.URI} cannot parse. */
  private HttpSender httpSender(HttpSenderConfig settings) {
    Object trust = settings.getTrustManager(); // only the JDK's is known to check the host name
    if (settings.getEndpoint().getHost() == null
        || settings.getProxyOptions() != null
        || settings.getEnabledProtocols() != null
        || (trust != null && trust.getClass().getClassLoader() != null)) {
      return new OkHttpHttpSender(settings, addresses);
    }
    HttpSender okHttp = new LazyHttpSender(() -> new OkHttpHttpSender(settings, addresses));
    return new SocketHttpSender(settings, settings::getSslContext, okHttp, addresses);
  }

  /**
   * Replaces OpenTelemetry's default senders, which use OkHttp, by ours, which read response
   * headers but do not retry.
   */
  private static <T> T select(
      Object provider, RetryPolicy retries, Supplier<T> ours, Supplier<T> theirs) {
    if (retries == null
        && provider.getClass().getName().startsWith("io.opentelemetry.exporter.sender.okhttp.")) {
      try {
        return ours.get();
      } catch (LinkageError e) { // an incompatible version of OkHttp
        return theirs.get();
      }
    }
    return theirs.get();
  }
}
