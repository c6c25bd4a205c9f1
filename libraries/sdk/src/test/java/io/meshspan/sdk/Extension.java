package io.meshspan.sdk;

import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/** An extension on the class path that changes or keeps exported spans if a test enables it. */
public final class Extension implements AutoConfigurationCustomizerProvider {
  static final String SETTING = "test.extension.names";

  /** While it is set, it gets each exported span. */
  static volatile Collection<SpanData> kept;

  @Override
  public void customize(AutoConfigurationCustomizer customizer) {
    customizer.addSpanExporterCustomizer(
        (exporter, settings) ->
            settings.getString(SETTING) == null
                ? exporter
                : new Naming(exporter, settings.getString(SETTING)));
    customizer.addSpanExporterCustomizer(
        (exporter, settings) ->
            kept == null ? exporter : SpanExporter.composite(new Keeping(kept), exporter));
  }

  private record Keeping(Collection<SpanData> kept) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      kept.addAll(spans);
      return flush();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return flush();
    }
  }

  private record Naming(SpanExporter exporter, String name) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      return exporter.export(spans.stream().map(this::named).toList());
    }

    private SpanData named(SpanData span) {
      return new DelegatingSpanData(span) {
        @Override
        public String getName() {
          return name;
        }
      };
    }

    @Override
    public CompletableResultCode flush() {
      return exporter.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
      return exporter.shutdown();
    }
  }
}
