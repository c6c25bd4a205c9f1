package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import io.meshspan.model.names.AttributeNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One process of a service. Replicas have the same {@code service.name} and different {@code
 * service.instance.id}s.
 *
 * @param service its {@code service.name}, or {@link Resource#UNKNOWN_SERVICE}
 * @param id its {@code service.instance.id}, often a UUID; "" for none
 * @param label a short name to show beside the service: "n2", the last part of a pod's name, or the
 *     first eight characters of a generated id; "" without an id
 * @param node its {@code mesh.node.id}; "" for none
 */
public record ServiceInstance(String service, String id, String label, String node) {
  private static final int LABEL_LENGTH = 8;

  // A UUID, or a long text without separators.
  private static final Pattern GENERATED =
      Pattern.compile("[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}|[0-9a-zA-Z]{24,}");

  // A Deployment's pods end with the hash of its template and five random characters. Kubernetes
  // uses no vowels in them.
  private static final String RANDOM = "[bcdfghjklmnpqrstvwxz2456789]";
  private static final Pattern OF_DEPLOYMENT =
      Pattern.compile(".+-" + RANDOM + "{6,10}-(" + RANDOM + "{5})");

  public ServiceInstance {
    requireNonNull(service, "service");
    requireNonNull(id, "id");
    requireNonNull(label, "label");
    requireNonNull(node, "node");
  }

  public static ServiceInstance of(Resource resource) {
    String service = resource.service();
    String id = resource.text("service.instance.id").orElse("");
    String pod = resource.text("k8s.pod.name").orElse("");
    return new ServiceInstance(
        service,
        id,
        id.isEmpty() ? "" : label(pod.isEmpty() ? id : pod, service),
        resource.text(AttributeNames.MESH_NODE_ID).orElse(""));
  }

  /** Shortens an instance id, or the name of a pod or host, for display beside its service. */
  public static String label(String id, String service) {
    Matcher ofDeployment = OF_DEPLOYMENT.matcher(id);
    if (ofDeployment.matches()) {
      return ofDeployment.group(1);
    }
    boolean repeatsService = id.startsWith(service + "-") && id.length() > service.length() + 1;
    String label = repeatsService ? id.substring(service.length() + 1) : id;
    return GENERATED.matcher(label).matches() ? label.substring(0, LABEL_LENGTH) : label;
  }

  /**
   * Whether a name that a user enters refers to the process of a resource: the name of its service,
   * its instance id, both as in "etcd n2", or its node id.
   */
  public static boolean isCalled(String name, Resource resource) {
    String service = resource.service();
    return name.equals(service)
        || resource.text("service.instance.id").filter(name::equals).isPresent()
        || resource.text(AttributeNames.MESH_NODE_ID).filter(name::equals).isPresent()
        || (name.length() > service.length() + 1
            && name.startsWith(service + " ")
            && name.substring(service.length() + 1).equals(of(resource).label()));
  }
}
