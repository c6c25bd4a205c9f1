package io.meshspan.query.names;

import io.meshspan.model.Json;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.ServiceInstance;
import io.meshspan.store.node.MeshId;

/** The identity of a process, with the same fields on all routes. */
public record ProcessName(
    String service,
    @Json.OmitUnknown String instance,
    @Json.OmitUnknown String nodeId,
    String node,
    MeshId mesh) {
  public static ProcessName of(Resource process, String node) {
    ServiceInstance instance = ServiceInstance.of(process);
    return new ProcessName(
        instance.service(), instance.label(), instance.node(), node, MeshId.of(process));
  }
}
