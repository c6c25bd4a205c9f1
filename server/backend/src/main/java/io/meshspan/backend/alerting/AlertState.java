package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state that survives a restart, so that alerts resolve with the labels that they fired with.
 *
 * @param firing by the name of the route
 * @param unsent posts that the webhook has not accepted yet
 */
record AlertState(Map<String, List<AlertGroup>> firing, List<WebhookOutbox.Post> unsent) {
  static final int VERSION = 1;

  static AlertState empty() {
    return new AlertState(Map.of(), List.of());
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ObjectNode routes = json.putObject("firing");
    firing.forEach(
        (name, groups) ->
            routes.putArray(name).addAll(groups.stream().map(AlertGroup::toJson).toList()));
    json.putArray("unsent").addAll(unsent.stream().map(WebhookOutbox.Post::toJson).toList());
    return json;
  }

  static AlertState read(JsonNode json) {
    Map<String, List<AlertGroup>> firing = new HashMap<>();
    json.required("firing")
        .forEachEntry(
            (name, groups) ->
                firing.put(name, groups.valueStream().map(AlertGroup::read).toList()));
    return new AlertState(
        firing, json.required("unsent").valueStream().map(WebhookOutbox.Post::read).toList());
  }
}
