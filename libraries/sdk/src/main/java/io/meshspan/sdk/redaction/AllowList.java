package io.meshspan.sdk.redaction;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.EventDescription;
import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The names that strict privacy sends: the registry's, and those of OpenTelemetry that the backend
 * reads. {@code docs/operate/privacy.md} lists them. Immutable.
 */
final class AllowList {
  private static final Map<StrictRule, String> OF_OPENTELEMETRY =
      Map.of(
          StrictRule.CODE,
          """
          code.function code.namespace db.operation db.operation.name db.response.status_code
          db.system db.system.name error.type http.method http.request.method http.route
          kafka.cluster.id messaging.kafka.cluster.id messaging.operation messaging.operation.name
          messaging.operation.type messaging.system messaging.system.name network.protocol.version
          peer.service rpc.method rpc.response.status_code rpc.service rpc.status_code rpc.system
          rpc.system.name server.service.name service.peer.name url.scheme grpc.status_code
          rpc.connect_rpc.error_code
          """,
          StrictRule.STATUS,
          "http.response.status_code http.status_code status",
          StrictRule.HASH,
          """
          db.collection.name db.name db.namespace db.sql.table host.ip k8s.namespace.name
          messaging.client.id messaging.client_id messaging.destination.template
          messaging.kafka.consumer.group net.peer.name network.local.address network.peer.address
          server.address url.template
          """,
          StrictRule.NUMBER,
          """
          kafka.offset messaging.batch.message_count
          messaging.destination.anonymous messaging.destination.temporary
          messaging.kafka.destination.partition messaging.kafka.message.offset
          messaging.kafka.offset messaging.kafka.partition net.peer.port network.local.port
          network.peer.port rpc.grpc.status_code rpc.jsonrpc.error_code server.port thread.id
          """);

  private static final String OF_RESOURCES =
      """
      cloud.availability_zone cloud.region container.id container.image.tag container.image.tags
      deployment.environment deployment.environment.name host.arch host.id host.name
      k8s.cluster.name k8s.container.restart_count k8s.cronjob.name k8s.deployment.name
      k8s.job.name k8s.namespace.name k8s.node.name k8s.pod.name k8s.pod.uid k8s.statefulset.name
      os.type process.creation.time process.pid process.runtime.name process.runtime.version
      service.instance.id service.name service.namespace service.version telemetry.distro.name
      telemetry.distro.version telemetry.sdk.language telemetry.sdk.name telemetry.sdk.version
      """;

  private final Map<String, StrictRule> rules = new HashMap<>();
  private final Map<String, List<String>> members = new HashMap<>();
  private final Set<String> spansAndEvents = new HashSet<>(Set.of("exception"));
  private final Set<String> ofResources = namesOfResources();

  AllowList() {
    List<OwnFamily> own = OwnFamily.all();
    // Built-in spans come last: an own family may know fewer members of a built-in attribute.
    List<SpanDescription> spans = new ArrayList<>();
    own.forEach(family -> spans.addAll(family.spans()));
    spans.addAll(SpanCatalog.spans());
    for (SpanDescription span : spans) {
      spansAndEvents.add(span.name());
      add(span.required());
      add(span.optional());
      for (EventDescription event : span.events()) {
        spansAndEvents.add(event.name());
        add(event.attributes());
      }
    }
    own.forEach(family -> addRules(family.strictRules(), rules));
    rules.putAll(namedRules());
  }

  /** A string without a rule in the registry becomes a number here, and so is dropped. */
  private void add(List<AttributeDescription> attributes) {
    for (AttributeDescription each : attributes) {
      rules.put(each.key(), each.members().isEmpty() ? StrictRule.NUMBER : StrictRule.MEMBER);
      members.put(each.key(), each.members());
    }
  }

  /** The rules of all attributes but the registry's numbers and enumerations. */
  static Map<String, StrictRule> namedRules() {
    Map<String, StrictRule> rules = new HashMap<>();
    for (Map.Entry<StrictRule, String> each : OF_OPENTELEMETRY.entrySet()) {
      for (String name : each.getValue().strip().split("\\s+", -1)) {
        rules.put(name, each.getKey());
      }
    }
    addRules(SpanCatalog.strictRules(), rules);
    return rules;
  }

  private static void addRules(Map<String, String> declared, Map<String, StrictRule> rules) {
    for (Map.Entry<String, String> each : declared.entrySet()) {
      rules.put(each.getKey(), StrictRule.valueOf(each.getValue().toUpperCase(Locale.ROOT)));
    }
  }

  /** The attributes that a resource keeps as they are. */
  static Set<String> namesOfResources() {
    return Set.of(OF_RESOURCES.strip().split("\\s+", -1));
  }

  StrictRule ruleOf(String attribute) {
    return rules.getOrDefault(attribute, StrictRule.DROP);
  }

  StrictRule ruleInResource(String attribute) {
    return ofResources.contains(attribute) ? StrictRule.KEEP : ruleOf(attribute);
  }

  boolean isMember(String attribute, Object value) {
    return members.getOrDefault(attribute, List.of()).contains(value);
  }

  boolean isSpanOrEvent(String name) {
    return spansAndEvents.contains(name);
  }
}
