package io.meshspan.watcher.kafka.connection;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;

/** Combines the user's client.properties with the settings that the watcher depends on. */
final class ClientSettings {
  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

  private ClientSettings() {}

  static Map<String, Object> read(Optional<Path> file) throws IOException {
    Properties own = new Properties();
    own.setProperty("client.id", "meshspan-watcher");
    own.setProperty("sasl.login.retry.backoff.max.ms", "1000");
    own.setProperty("sasl.login.read.timeout.ms", "8000");
    own.setProperty("sasl.login.connect.timeout.ms", "8000");
    own.put("sasl.oauthbearer.jwt.validator.class", ClientJwtValidator.class); // needs no jose4j
    String text = file.isEmpty() ? "" : Files.readString(file.get(), StandardCharsets.ISO_8859_1);
    // A byte order mark, and spaces after the backslash that continues a line, are invisible.
    text = text.replaceAll("^\\xEF\\xBB\\xBF|(?m)[ \\t]+$", "");
    // Kafka 4 has moved the login handler.
    own.load(new StringReader(text.replace(".oauthbearer.secured.", ".oauthbearer.")));
    own.keySet().removeIf(key -> key.toString().matches("(bootstrap|metadata|default)\\..*"));
    own.setProperty("enable.metrics.push", "false");
    own.setProperty("metric.reporters", "");
    own.setProperty("retries", "4"); // lookups are retried without a pause
    own.setProperty("request.timeout.ms", "30000"); // each call has a timeout of its own
    own.setProperty("socket.connection.setup.timeout.ms", "5000");
    own.setProperty("socket.connection.setup.timeout.max.ms", "10000");
    own.setProperty("metadata.recovery.rebootstrap.trigger.ms", "35000");
    Map<String, Object> resolved = new HashMap<>(new AdminClientConfig(own).originals());
    if (resolved.get("sasl.oauthbearer.token.endpoint.url") instanceof String url) {
      // Kafka 4 guards against settings from strangers. This file is the user's own.
      System.getProperties().merge(ALLOWED_URLS, url.strip(), (old, added) -> old + "," + added);
    }
    return resolved;
  }
}
