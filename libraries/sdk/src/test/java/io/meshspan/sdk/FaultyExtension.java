package io.meshspan.sdk;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.concurrent.TimeUnit;

/** An extension on the class path that fails if a test asks for it. */
public final class FaultyExtension implements AutoConfigurationCustomizerProvider {
  static final String SETTING = "test.extension.fault";

  enum Fault {
    NOT_LOADABLE,
    /** Its processor throws when it is flushed or shut down. */
    THROWS,
    /** Its processor blocks when it is shut down, until it is interrupted. */
    HANGS
  }

  @Override
  public void customize(AutoConfigurationCustomizer customizer) {
    customizer
        .addPropertiesCustomizer(
            settings -> {
              if (Fault.NOT_LOADABLE.name().equals(settings.getString(SETTING))) {
                throw new ServiceConfigurationError("provider not found");
              }
              return Map.of();
            })
        .addTracerProviderCustomizer(
            (provider, settings) ->
                settings.getString(SETTING) == null
                    ? provider
                    : provider.addSpanProcessor(
                        new Processor(Fault.valueOf(settings.getString(SETTING)))));
  }

  private record Processor(Fault fault) implements SpanProcessor {
    @Override
    public CompletableResultCode forceFlush() {
      if (fault == Fault.THROWS) {
        throw new IllegalStateException("of the extension");
      }
      return new CompletableResultCode().join(1, TimeUnit.MINUTES);
    }

    @Override
    public CompletableResultCode shutdown() {
      return forceFlush();
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {}

    @Override
    public boolean isEndRequired() {
      return false;
    }
  }
}
