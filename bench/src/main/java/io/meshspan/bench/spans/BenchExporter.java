package io.meshspan.bench.spans;

import io.meshspan.sdk.otlp.OtlpRequests;
import io.opentelemetry.exporter.internal.otlp.traces.LowAllocationTraceRequestMarshaler;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** An exporter that sends nothing, so that the network is not part of a measurement. */
final class BenchExporter implements SpanExporter {
  private final Mode mode;
  private final OtlpRequests requests = new OtlpRequests();
  private final LowAllocationTraceRequestMarshaler marshaler =
      new LowAllocationTraceRequestMarshaler();
  private final Output output = new Output();

  /** What happens to a batch. */
  enum Mode {
    DISCARD,
    ENCODE_WITH_MESHSPAN,
    /** With the default marshaler of OpenTelemetry's exporters. */
    ENCODE_WITH_OPENTELEMETRY,
    /** Like a backend that never responds. */
    HANG;

    /** Returns the settings that make an autoconfigured SDK use this exporter. */
    Map<String, String> settings() {
      return Map.of("otel.traces.exporter", Provider.NAME, Provider.MODE, name());
    }
  }

  /** Lets {@code MeshspanSdk} find the exporter, since it takes exporters only by name. */
  public static final class Provider implements ConfigurableSpanExporterProvider {
    private static final String NAME = "bench";
    private static final String MODE = "bench.exporter.mode";

    /** For the service loader. */
    public Provider() {}

    @Override
    public String getName() {
      return NAME;
    }

    @Override
    public SpanExporter createExporter(ConfigProperties settings) {
      return new BenchExporter(Mode.valueOf(settings.getString(MODE)));
    }
  }

  BenchExporter(Mode mode) {
    this.mode = mode;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    try {
      if (mode == Mode.ENCODE_WITH_MESHSPAN) {
        try (OtlpRequests.Request request = requests.of(spans)) {
          request.writeMessage(output);
        }
      } else if (mode == Mode.ENCODE_WITH_OPENTELEMETRY) {
        marshaler.initialize(spans);
        marshaler.writeBinaryTo(output);
        marshaler.reset();
      }
    } catch (IOException e) {
      return CompletableResultCode.ofExceptionalFailure(e);
    }
    return mode == Mode.HANG ? new CompletableResultCode() : CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode flush() {
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode shutdown() {
    return CompletableResultCode.ofSuccess();
  }

  /** Uses the bytes, so that the compiler cannot remove the encoding. */
  private static final class Output extends OutputStream {
    private final AtomicLong sum = new AtomicLong();

    @Override
    public void write(int single) {
      sum.setOpaque(sum.getOpaque() + single);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      sum.setOpaque(sum.getOpaque() + length + bytes[from + length - 1]);
    }
  }
}
