package io.meshspan.cli.findings;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.BackendPort;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.remote.RemoteBackend;
import io.meshspan.model.runtime.CodeNames;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Calls the routes of a backend's diagnosis. Failures are {@link UserErrorException}s. */
public final class DiagnosisClient {
  private static final Pattern REPORT = Pattern.compile("Changes|Messages|Incident \\d");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String API = "/api/meshspan/";
  private static final Set<Integer> USER_ERRORS = Set.of(400, 403, 404, 421);
  private static final int MAX_MESSAGE_BYTES = 4_096;

  private final RemoteBackend backend;

  public DiagnosisClient(RemoteBackend backend) {
    this.backend = backend;
  }

  /** The cluster of a route such as {@code consumers}: that of the namespace, else the first. */
  public JsonNode cluster(String route, String namespace) {
    JsonNode all = read(backend.get(API + route), "clusters", "list clusters").get("clusters");
    return all.valueStream()
        .filter(each -> each.path("mesh").asText().endsWith(namespace))
        .findFirst()
        .orElse(all.path(0));
  }

  public JsonNode findings(Optional<String> mesh) {
    return read(backend.get(API + "findings" + query(mesh)), "findings", "return findings");
  }

  JsonNode verdict(Optional<String> mesh) {
    return read(
        backend.get(API + "verdict" + query(mesh)),
        "serviceCount",
        "return a status, or is an older version");
  }

  /** Returns a change report in the format that the parameters name. */
  String report(String route, Map<String, Optional<?>> parameters) {
    StringJoiner path = new StringJoiner("&", API + route + "?", "");
    parameters.forEach(
        (name, value) -> value.ifPresent(it -> path.add(name + "=" + encode(it.toString()))));
    HttpResponse<InputStream> response = backend.download(path.toString());
    try (InputStream body = response.body()) {
      String text = new String(body.readAllBytes(), UTF_8);
      // Any server has a page, and a 404.
      if (response.statusCode() == 200
          && response
              .headers()
              .firstValue("content-type")
              .filter(it -> it.startsWith("text/html"))
              .isEmpty()
          && REPORT.matcher(text).find()) {
        return text;
      } else if (response.statusCode() != 200
          && (response.statusCode() != 404 || text.startsWith("There is no "))) {
        throw new UserErrorException(Printable.line(CodeNames.line(text, MAX_MESSAGE_BYTES)));
      }
    } catch (IOException e) {
      throw new UserErrorException(backend + " closed the connection early; try again", e);
    }
    throw BackendPort.WEB_UI.mismatch(
        backend
            + " does not report "
            + (route.equals("changes") ? route : route + "s")
            + ", or is an older version");
  }

  /**
   * Opens the stream of server-sent events.
   *
   * @param lastEventId "" for the first connection
   */
  InputStream stream(Optional<String> mesh, String lastEventId) throws IOException {
    String path = API + "findings/stream" + query(mesh);
    HttpResponse<InputStream> response =
        lastEventId.isEmpty() ? backend.get(path) : backend.get(path, "Last-Event-ID", lastEventId);
    if (response.statusCode() != 200) {
      response.body().close();
      throw new UserErrorException(backend + " answers with status " + response.statusCode());
    }
    return response.body();
  }

  JsonNode silences() {
    return read(backend.get(API + "silences"), "silences", "keep silences").get("silences");
  }

  JsonNode addSilence(ObjectNode silence) {
    return read(post("silences", silence), "id", "keep silences");
  }

  JsonNode removeSilence(String id) {
    return read(backend.delete(API + "silences/" + encode(id)), "id", "keep silences");
  }

  JsonNode forget(ObjectNode member) {
    return read(post("forget", member), "node", "forget nodes");
  }

  JsonNode accept(ObjectNode request) {
    return read(post("accept", request), "acceptedBy", "accept incidents, or is an older version");
  }

  private HttpResponse<InputStream> post(String route, JsonNode body) {
    return backend.post(API + route, "application/json", body.toString().getBytes(UTF_8));
  }

  private static String query(Optional<String> mesh) {
    return mesh.map(name -> "?mesh=" + encode(name)).orElse("");
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  /**
   * Reads a response.
   *
   * @param field tells the expected response from that of another server
   */
  private JsonNode read(HttpResponse<InputStream> response, String field, String ability) {
    try (InputStream body = response.body()) {
      if (response.statusCode() == 200) {
        JsonNode json = JSON.readTree(body);
        if (json.has(field)) {
          return json;
        }
      } else if (USER_ERRORS.contains(response.statusCode())) {
        String message = new String(body.readNBytes(MAX_MESSAGE_BYTES), UTF_8).strip();
        // Any server has a 404; ours for a silence, incident or node names it.
        if (response.statusCode() != 404
            || message.matches("(?i)there is no (silence|incident) .*|.* knows no node .*")) {
          throw new UserErrorException(Printable.line(message));
        }
      }
    } catch (IOException e) {
      // Not JSON, so another server has answered.
    }
    throw BackendPort.WEB_UI.mismatch(backend + " does not " + ability);
  }
}
