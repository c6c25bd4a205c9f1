package io.meshspan.sdk;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.resources.Resource;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Adds resource attributes that are set in code, unless the environment sets them, and a random
 * {@code service.instance.id}.
 */
record CodeResource(Map<String, String> attributes) {
  private static final AttributeKey<String> INSTANCE_ID =
      AttributeKey.stringKey("service.instance.id");
  static final AttributeKey<String> NODE_ID = AttributeKey.stringKey("mesh.node.id");
  static final String SERVICE_NAME = "service.name";

  Resource addTo(Resource detected, ConfigProperties settings) {
    Set<String> inEnvironment =
        Settings.RESOURCE_ATTRIBUTES.given(settings).orElse(Map.of()).keySet();
    AttributesBuilder added = Attributes.builder();
    attributes.forEach(
        (key, value) -> {
          // The service name is passed as a setting, since samplers need it too.
          if (!inEnvironment.contains(key) && !key.equals(SERVICE_NAME)) {
            added.put(AttributeKey.stringKey(key), value);
          }
        });
    if (!inEnvironment.contains(NODE_ID.getKey())) {
      Settings.NODE_ID.given(settings).ifPresent(id -> added.put(NODE_ID, id));
    }
    if (detected.getAttribute(INSTANCE_ID) == null
        && !attributes.containsKey(INSTANCE_ID.getKey())) {
      added.put(INSTANCE_ID, UUID.randomUUID().toString());
    }
    return detected.merge(Resource.create(added.build()));
  }
}
