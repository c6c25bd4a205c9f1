package io.meshspan.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The spans that a backend received, from its Jaeger API. */
public final class ReceivedSpans {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Backend backend;

  public ReceivedSpans(Backend backend) {
    this.backend = backend;
  }

  /**
   * A span.
   *
   * @param parent the name of its parent; empty for a root
   * @param references the trace IDs of its parent and links
   * @param types the types of its attributes, such as {@code int64}
   */
  public record Received(
      String trace,
      String name,
      String parent,
      List<String> references,
      Map<String, String> attributes,
      Map<String, String> types,
      List<Map<String, String>> events,
      Map<String, String> resource) {}

  public List<Received> of(String service) {
    List<Received> spans = new ArrayList<>();
    for (JsonNode trace : get("/api/traces?limit=1000&service=" + service).path("data")) {
      Map<String, String> names = new HashMap<>();
      trace
          .path("spans")
          .forEach(
              span -> names.put(span.path("spanID").asText(), span.path("operationName").asText()));
      for (JsonNode span : trace.path("spans")) {
        spans.add(
            new Received(
                span.path("traceID").asText(),
                span.path("operationName").asText(),
                names.getOrDefault(span.path("references").path(0).path("spanID").asText(), ""),
                span.path("references").findValuesAsText("traceID"),
                values(span.path("tags")),
                byKey(span.path("tags"), "type"),
                span.path("logs").findValues("fields").stream().map(ReceivedSpans::values).toList(),
                values(
                    trace.path("processes").path(span.path("processID").asText()).path("tags"))));
      }
    }
    return spans;
  }

  private static Map<String, String> values(JsonNode tags) {
    return byKey(tags, "value");
  }

  private static Map<String, String> byKey(JsonNode tags, String field) {
    Map<String, String> values = new HashMap<>();
    tags.forEach(tag -> values.put(tag.path("key").asText(), tag.path(field).asText()));
    return values;
  }

  private JsonNode get(String path) {
    URI uri = URI.create("http://127.0.0.1:" + backend.queryPort() + path);
    try (InputStream answer = uri.toURL().openStream()) {
      return JSON.readTree(answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
