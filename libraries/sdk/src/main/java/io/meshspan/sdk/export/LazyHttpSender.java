package io.meshspan.sdk.export;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Creates a sender for the first request, so that an unused one loads no classes. Thread-safe. */
public final class LazyHttpSender implements HttpSender {
  private final Supplier<HttpSender> factory;
  private HttpSender sender;
  private boolean isShutDown;

  LazyHttpSender(Supplier<HttpSender> factory) {
    this.factory = factory;
  }

  /** The same components with lazy senders: Meshspan replaces OpenTelemetry's one for spans. */
  public static ComponentLoader within(ComponentLoader components) {
    return new ComponentLoader() {
      @Override
      public <T> Iterable<T> load(Class<T> type) {
        List<T> found = ComponentLoader.loadList(components, type);
        if (found.size() == 1 && found.get(0) instanceof HttpSenderProvider http) {
          HttpSenderProvider lazy = config -> new LazyHttpSender(() -> http.createSender(config));
          return List.of(type.cast(lazy));
        }
        return found;
      }
    };
  }

  @Override
  public void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    try {
      sender().send(message, onResponse, onError);
    } catch (IOException | LinkageError e) {
      onError.accept(e);
    }
  }

  private synchronized HttpSender sender() throws IOException {
    if (isShutDown) {
      throw new IOException("the exporter is shut down");
    } else if (sender == null) {
      sender = factory.get();
    }
    return sender;
  }

  @Override
  public synchronized CompletableResultCode shutdown() {
    isShutDown = true;
    return sender == null ? CompletableResultCode.ofSuccess() : sender.shutdown();
  }
}
