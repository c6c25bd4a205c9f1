package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SharedDocuments.Document;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shared documents as JSON objects with a format version. Thread-safe. Methods throw {@link
 * io.meshspan.store.StoreUnavailableException} as the store does.
 */
final class JsonDocuments {
  private static final Logger LOG = LoggerFactory.getLogger(JsonDocuments.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int FORMAT = 1;

  private final SharedDocuments store;
  private final Set<String> unreadableKinds = ConcurrentHashMap.newKeySet();

  JsonDocuments(SharedDocuments store) {
    this.store = store;
  }

  SharedDocuments.Listing list() {
    return store.list();
  }

  static Stream<Document> withPrefix(String prefix, SharedDocuments.Listing listing) {
    return listing.byKey().values().stream().filter(each -> each.key().startsWith(prefix));
  }

  /** Parses the newest version; empty if there is none, or if it is unreadable. */
  <T> Optional<T> read(String key, Function<JsonNode, T> parser) {
    return store.read(key).flatMap(Document::body).flatMap(body -> parse(key, body, parser));
  }

  /** Parses a listed document. If the listing omits the body, reads the newest version. */
  <T> Optional<T> read(Document listed, Function<JsonNode, T> parser) {
    return listed.body().isPresent()
        ? parse(listed.key(), listed.body().get(), parser)
        : read(listed.key(), parser);
  }

  private <T> Optional<T> parse(String key, String body, Function<JsonNode, T> parser) {
    try {
      JsonNode json = JSON.readTree(body);
      if (json.path("version").asInt() != FORMAT) {
        throw new IllegalArgumentException("unknown version");
      }
      return Optional.of(parser.apply(json));
    } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
      if (unreadableKinds.add(key.split("/", 2)[0])) {
        LOG.warn(
            "Ignoring the shared document {}, which is damaged or of a newer version; run the same version of Meshspan on all backends",
            key);
      }
      return Optional.empty();
    }
  }

  static String text(ObjectNode fields) {
    return JSON.createObjectNode().put("version", FORMAT).setAll(fields).toString();
  }

  void write(String key, long version, String text, Duration retention) {
    store.write(key, version, text, retention.toMillis());
  }
}
