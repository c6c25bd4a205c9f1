package io.meshspan.demo.load.mesh;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.resources.Resource;

/**
 * A node of the simulated mesh: a service with its own resource and SDK.
 *
 * @param name node id and service name
 * @param slowness factor on all durations, 1 or more
 */
record SimulatedNode(String name, Meshspan meshspan, double slowness) {
  static final String TRUST_DOMAIN = "mesh.example";

  /** The resource that an SDK on this node would detect. */
  static Resource resource(String name, RandomSource random) {
    long pid = random.between(400, 60_000);
    return Resource.getDefault()
        .merge(
            Resource.create(
                Attributes.builder()
                    .put("service.name", name)
                    .put("service.namespace", "mesh")
                    .put("service.version", "1.8." + random.between(0, 3))
                    .put("service.instance.id", random.hex("", 32))
                    .put("mesh.node.id", name)
                    .put("host.name", name + ".mesh.example")
                    .put("host.arch", random.happens(0.7) ? "amd64" : "arm64")
                    .put("os.type", "linux")
                    .put("process.pid", pid)
                    .put("process.runtime.version", "21.0.7+6-LTS")
                    .build()));
  }

  String spiffeId() {
    return "spiffe://" + TRUST_DOMAIN + "/node/" + name;
  }
}
