package io.meshspan.demo.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Queries a demo's backend by Jaeger's API and TraceQL. */
public final class DemoApi {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http = HttpClient.newHttpClient();
  private final int portOffset;

  public DemoApi(int portOffset) {
    this.portOffset = portOffset;
  }

  public JsonNode get(String path) throws IOException, InterruptedException {
    return get(16_686, path);
  }

  /** Takes the port without the demo's offset. */
  JsonNode get(int port, String path) throws IOException, InterruptedException {
    return JSON.readTree(text(port, path));
  }

  String text(int port, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + (port + portOffset) + path);
    return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  /** Returns the traces of a search, or the series of a metrics query. */
  JsonNode traceQl(String path, String question) throws IOException, InterruptedException {
    return get(3200, path + "?q=" + URLEncoder.encode(question, StandardCharsets.UTF_8));
  }

  JsonNode traces(String service, String operation) throws IOException, InterruptedException {
    return get("/api/traces?service=" + service + "&operation=" + operation + "&limit=200")
        .path("data");
  }

  /** Returns the latest spans of an operation, of all services. */
  List<JsonNode> spans(String operation) throws IOException, InterruptedException {
    List<JsonNode> spans = new ArrayList<>();
    for (JsonNode service : get("/api/services").path("data")) {
      for (JsonNode trace : traces(service.asText(), operation)) {
        for (JsonNode span : trace.path("spans")) {
          if (span.path("operationName").asText().equals(operation)) {
            spans.add(span);
          }
        }
      }
    }
    return spans;
  }

  /** Returns the value of a tag as text, or "" if it is missing. */
  public static String tag(JsonNode span, String key) {
    for (JsonNode tag : span.path("tags")) {
      if (tag.path("key").asText().equals(key)) {
        return tag.path("value").asText();
      }
    }
    return "";
  }
}
