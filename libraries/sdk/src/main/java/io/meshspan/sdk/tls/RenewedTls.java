package io.meshspan.sdk.tls;

import io.meshspan.sdk.export.SocketHttpSender;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Provides HTTP senders whose TLS context can change while the process runs. */
public final class RenewedTls implements HttpSenderProvider, ComponentLoader {
  private final Supplier<SSLContext> context;
  private final ComponentLoader others =
      ComponentLoader.forClassLoader(RenewedTls.class.getClassLoader());

  /**
   * Pass this as component loader to the builder of an exporter.
   *
   * @param context called before each batch; a new context opens a new connection
   */
  public RenewedTls(Supplier<SSLContext> context) {
    this.context = context;
  }

  @Override
  public <T> Iterable<T> load(Class<T> type) {
    return type == HttpSenderProvider.class ? List.of(type.cast(this)) : others.load(type);
  }

  @Override
  public HttpSender createSender(HttpSenderConfig settings) {
    return new SocketHttpSender(settings, context, /* fallback= */ null);
  }
}
