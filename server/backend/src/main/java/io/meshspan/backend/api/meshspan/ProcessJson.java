package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.QueryService;
import io.meshspan.query.ServerAddresses;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.ServiceInstance;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.util.Optional;

/** Writes the identity of a process, with the same fields on all routes. */
final class ProcessJson {
  private ProcessJson() {}

  /** Writes the fields that identify a process and its node into the current object. */
  static void write(Resource process, String node, JsonGenerator json) throws IOException {
    ServiceInstance instance = ServiceInstance.of(process);
    json.writeStringField("service", instance.service());
    if (!instance.label().isEmpty()) {
      json.writeStringField("instance", instance.label());
    }
    if (!instance.node().isEmpty()) {
      json.writeStringField("nodeId", instance.node());
    }
    writeNode(node, MeshId.of(process), json);
  }

  static void writeNode(String node, MeshId mesh, JsonGenerator json) throws IOException {
    json.writeStringField("node", node);
    json.writeStringField("mesh", mesh.name());
  }

  /** Writes the process that a client span has called, if its address is known. */
  static void writeCalled(Span span, QueryService queries, NodeNames names, JsonGenerator json)
      throws IOException {
    Optional<ServerAddresses.Server> called =
        span.kind() == SpanKind.CLIENT ? queries.calledBy(span) : Optional.empty();
    if (called.isEmpty()) {
      return;
    }
    Resource process = called.get().process();
    json.writeObjectFieldStart("called");
    if (called.get().hasReplicas()) {
      json.writeStringField("service", process.service());
      writeNode(process.service(), MeshId.of(span.resource()), json);
    } else {
      write(process, names.name(process), json);
    }
    json.writeEndObject();
  }
}
