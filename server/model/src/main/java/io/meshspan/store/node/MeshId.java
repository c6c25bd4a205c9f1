package io.meshspan.store.node;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Resource;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies a mesh: a set of nodes that share a namespace and may be compared.
 *
 * @param name environment, Kubernetes cluster and service namespace, as far as they are set, such
 *     as {@code production/eu}
 */
public record MeshId(String name) implements Comparable<MeshId> {
  /** The mesh of resources that name none. */
  public static final MeshId DEFAULT = new MeshId("default");

  public MeshId {
    requireNonNull(name, "name");
  }

  public static MeshId of(Resource resource) {
    String environment = ResourceText.of(resource, "deployment.environment.name");
    String name =
        Stream.of(
                environment.isEmpty()
                    ? ResourceText.of(resource, "deployment.environment")
                    : environment,
                ResourceText.of(resource, "k8s.cluster.name"),
                ResourceText.of(resource, "service.namespace"))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("/"));
    return name.isEmpty() ? DEFAULT : new MeshId(name);
  }

  /** Appends the mesh to a name, as in {@code node-1@eu}. The default mesh is not appended. */
  public String qualify(String local) {
    return equals(DEFAULT) ? local : local + "@" + name;
  }

  /** Removes this mesh from the end of a name, if it is there. */
  public String local(String text) {
    String suffix = "@" + name;
    return text.substring(0, text.length() - (text.endsWith(suffix) ? suffix.length() : 0));
  }

  /** Checks identity first: the diagnosis compares meshes for most spans, and reuses their ids. */
  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof MeshId mesh && name.equals(mesh.name));
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public int compareTo(MeshId other) {
    return name.compareTo(other.name);
  }
}
