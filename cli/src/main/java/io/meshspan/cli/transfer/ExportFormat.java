package io.meshspan.cli.transfer;

import java.io.IOException;
import java.io.OutputStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** File formats, and the API path that each is created from. */
@SuppressWarnings("ImmutableEnumChecker") // the constructors have no state
enum ExportFormat {
  OTLP_JSON("otlp-json", "/api/v3/traces/", JsonTraceFile.Otlp::new),
  JAEGER_JSON("jaeger-json", "/api/traces/", JsonTraceFile.Jaeger::new),
  PARQUET("parquet", "/api/v3/traces/", ParquetTraceFile::new);

  private final String option;
  private final String path;
  private final Opener opener;

  ExportFormat(String option, String path, Opener opener) {
    this.option = option;
    this.path = path;
    this.opener = opener;
  }

  private interface Opener {
    TraceFile open(OutputStream out) throws IOException;
  }

  /** The API path of a trace, without its id. */
  String path() {
    return path;
  }

  /** Whether the file can be written from an {@link ExportStream}. */
  boolean isStreamed() {
    return this != JAEGER_JSON;
  }

  /** Starts a file. The caller closes the stream. */
  TraceFile open(OutputStream out) throws IOException {
    return opener.open(out);
  }

  static final class Converter implements ITypeConverter<ExportFormat> {
    Converter() {}

    @Override
    public ExportFormat convert(String text) {
      for (ExportFormat each : values()) {
        if (each.option.equals(text)) {
          return each;
        }
      }
      throw new TypeConversionException(
          "\"" + text + "\" is none of otlp-json, jaeger-json and parquet");
    }
  }
}
