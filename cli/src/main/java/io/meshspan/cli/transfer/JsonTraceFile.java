package io.meshspan.cli.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A JSON file of traces. Copies responses as a stream. */
abstract class JsonTraceFile implements TraceFile {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

  final JsonGenerator json;
  private final String field;

  private JsonTraceFile(OutputStream out, String field) throws IOException {
    this.field = field;
    this.json = JSON.createGenerator(out);
    json.setRootValueSeparator(null);
  }

  /** Copies the array that the parser has reached. */
  abstract void copy(JsonParser array) throws IOException;

  @Override
  public boolean add(InputStream response) throws IOException {
    try (JsonParser parser = JSON.createParser(response)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.FIELD_NAME && parser.currentName().equals(field)) {
          if (parser.nextToken() != JsonToken.START_ARRAY) {
            return false;
          }
          copy(parser);
          // Closing a response before its end would close the connection.
          var unused = response.transferTo(OutputStream.nullOutputStream());
          return true;
        }
      }
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    json.close();
  }

  /** OTLP JSON: a document on each line. */
  static final class Otlp extends JsonTraceFile {
    private final OutputStream out;

    Otlp(OutputStream out) throws IOException {
      super(out, "resourceSpans");
      this.out = out;
    }

    @Override
    public boolean addLines(InputStream lines) throws IOException {
      json.flush();
      var unused = lines.transferTo(out);
      return true;
    }

    @Override
    void copy(JsonParser array) throws IOException {
      json.writeStartObject();
      json.writeFieldName("resourceSpans");
      json.copyCurrentStructure(array);
      json.writeEndObject();
      json.writeRaw('\n');
    }

    @Override
    public void finish() {}
  }

  /** Jaeger JSON: one document, as its page exports it. */
  static final class Jaeger extends JsonTraceFile {
    Jaeger(OutputStream out) throws IOException {
      super(out, "data");
      json.writeStartObject();
      json.writeArrayFieldStart("data");
    }

    @Override
    void copy(JsonParser array) throws IOException {
      while (array.nextToken() != JsonToken.END_ARRAY) {
        json.copyCurrentStructure(array);
      }
    }

    @Override
    public void finish() throws IOException {
      json.writeEndArray();
      json.writeEndObject();
      json.writeRaw('\n');
    }
  }
}
