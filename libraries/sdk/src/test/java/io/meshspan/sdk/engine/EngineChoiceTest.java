package io.meshspan.sdk.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProviderBuilder;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the selection of the span engine in OpenTelemetry's autoconfiguration. */
class EngineChoiceTest {
  private final InMemorySpanExporter exported = InMemorySpanExporter.create();
  private final Map<String, String> settings = new HashMap<>();
  private final EngineChoice choice = new EngineChoice();
  private OpenTelemetrySdk sdk;

  @AfterEach
  void resetGlobalOpenTelemetry() {
    if (sdk != null) {
      sdk.close();
    }
  }

  private OpenTelemetry start(UnaryOperator<SdkTracerProviderBuilder> pluggedIn) {
    settings.put("otel.metrics.exporter", "none");
    settings.put("otel.logs.exporter", "none");
    AutoConfiguredOpenTelemetrySdkBuilder builder =
        choice
            .watch(AutoConfiguredOpenTelemetrySdk.builder())
            .disableShutdownHook()
            .addPropertiesSupplier(() -> settings)
            .addTracerProviderCustomizer((provider, all) -> pluggedIn.apply(provider))
            .addResourceCustomizer(
                (resource, all) ->
                    resource.merge(Resource.create(Attributes.builder().put("of", "us").build())))
            .addSpanExporterCustomizer((exporter, all) -> exported);
    sdk = builder.build().getOpenTelemetrySdk();
    return choice.over(sdk);
  }

  private OpenTelemetry start() {
    return start(provider -> provider);
  }

  private static Span span(OpenTelemetry openTelemetry) {
    return openTelemetry.getTracer("test").spanBuilder("a").startSpan();
  }

  private SpanData sent() {
    sdk.getSdkTracerProvider().forceFlush().join(30, TimeUnit.SECONDS);
    assertThat(exported.getFinishedSpanItems()).hasSize(1);
    return exported.getFinishedSpanItems().get(0);
  }

  @Test
  void ourEngineUsesTheConfiguredLimitsProcessorsAndResource() {
    settings.put("otel.span.attribute.count.limit", "1");
    Span span = span(start());
    span.setAttribute("first", "x").setAttribute("second", "y").end();

    assertThat(span).isInstanceOf(RecordedSpan.class);
    assertThat(sent().getAttributes().size()).isEqualTo(1);
    assertThat(sent().getResource().getAttribute(AttributeKey.stringKey("of"))).isEqualTo("us");
  }

  @Test
  void theResourceNamesTheEngine() {
    AttributeKey<String> name = AttributeKey.stringKey("telemetry.sdk.name");
    AttributeKey<String> version = AttributeKey.stringKey("telemetry.sdk.version");
    span(start()).end();

    Resource ours = sent().getResource();
    assertThat(ours.getAttribute(name)).isEqualTo("meshspan");
    assertThat(ours.getAttribute(version))
        .isNotEqualTo(Resource.getDefault().getAttribute(version));
  }

  @Test
  void aResourceWithoutAnSdkNameIsUnchanged() {
    Resource resource = Resource.create(Attributes.builder().put("service.name", "shop").build());

    assertThat(EngineResource.of(resource)).isEqualTo(resource);
  }

  @Test
  void theConfiguredSamplerIsUsed() {
    settings.put("otel.traces.sampler", "always_off");

    assertThat(span(start()).isRecording()).isFalse();
  }

  @Test
  void openTelemetrysEngineCanBeSelected() {
    settings.put("meshspan.span.engine", "opentelemetry");

    span(start()).end();

    assertThat(choice.over(sdk)).isSameAs(sdk);
    assertThat(sent().getResource().getAttribute(AttributeKey.stringKey("telemetry.sdk.name")))
        .isEqualTo("opentelemetry");
  }

  @Test
  void openTelemetrysOwnMetricsSelectItsEngine() {
    settings.put("otel.experimental.sdk.telemetry.version", "latest");

    assertThat(start()).isSameAs(sdk);
  }

  @Test
  void anUnknownEngineIsRejected() {
    settings.put("meshspan.span.engine", "steam");

    assertThatThrownBy(this::start)
        .isInstanceOf(ConfigurationException.class)
        .hasMessage("meshspan.span.engine must be meshspan or opentelemetry, got steam");
  }

  @Test
  void anUnreadableProcessorSelectsOpenTelemetrysEngine() {
    InMemorySpanExporter theirs = InMemorySpanExporter.create();
    span(start(provider -> provider.addSpanProcessor(SimpleSpanProcessor.create(theirs)))).end();

    assertThat(theirs.getFinishedSpanItems()).hasSize(1);
    assertThat(sent().getName()).isEqualTo("a");
  }

  @Test
  void anUnreadableIdGeneratorSelectsOpenTelemetrysEngine() {
    IdGenerator ones =
        new IdGenerator() {
          @Override
          public String generateSpanId() {
            return "1".repeat(16);
          }

          @Override
          public String generateTraceId() {
            return "1".repeat(32);
          }
        };

    assertThat(span(start(provider -> provider.setIdGenerator(ones))).getSpanContext().getTraceId())
        .isEqualTo("1".repeat(32));
  }

  @Test
  void withoutAnExporterSpansAreNotRecorded() {
    settings.put("otel.traces.exporter", "none");

    assertThat(start().getTracer("test").isEnabled()).isFalse();
  }
}
