package io.meshspan.backend.query.protocols;

import io.meshspan.store.Resource;
import io.meshspan.store.ServiceInstance;
import io.meshspan.store.Span;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Function;

/**
 * Names the processes of one result. A generated instance id is part of a name only if replicas run
 * at the same time, so that a node keeps its name across restarts.
 */
public final class NodeNames {
  static final String NODE_ID = "mesh.node.id";

  private static final int GENERATED_LENGTH = 24;

  private final Map<ServiceInstance, LongSummaryStatistics> times = new HashMap<>();
  private final Map<ServiceInstance, String> names = new HashMap<>();

  /** The node that a process's spans name; empty if they name several. */
  private final Map<ServiceInstance, String> hosted = new HashMap<>();

  /** The names of the processes of these spans. */
  public static Function<Span, String> of(Collection<Span> spans) {
    NodeNames names = new NodeNames();
    IdentityHashMap<Resource, ServiceInstance> instances = new IdentityHashMap<>();
    Function<Span, ServiceInstance> instanceOf =
        span -> instances.computeIfAbsent(span.resource(), ServiceInstance::of);
    spans.forEach(span -> names.add(instanceOf.apply(span), span.startEpochNanos()));
    return span ->
        names.name(
            instanceOf.apply(span),
            span.attributes().stream()
                .filter(each -> each.key().equals(NODE_ID))
                .map(each -> each.value().text())
                .findFirst()
                .orElse(""));
  }

  /** Notes that a process ran at this time. All calls come before the first name. */
  void add(ServiceInstance instance, long time) {
    times.computeIfAbsent(instance, any -> new LongSummaryStatistics()).accept(time);
  }

  /**
   * Notes a span's own node id. A process with one such node gets its name, as in the diagnosis.
   */
  void addNode(ServiceInstance instance, String nodeId) {
    if (isOwn(instance, nodeId)) {
      hosted.merge(instance, nodeId, (one, other) -> one.equals(other) ? one : "");
    }
  }

  /**
   * The node of a span.
   *
   * @param nodeId the span's own; "" for none
   */
  String name(ServiceInstance instance, String nodeId) {
    return isOwn(instance, nodeId) ? nodeId : name(instance);
  }

  /**
   * Start and stop spans have the service name as node id if none is set, and that does not tell
   * replicas apart.
   */
  private static boolean isOwn(ServiceInstance instance, String nodeId) {
    return !nodeId.isEmpty() && !nodeId.equals(instance.service());
  }

  String name(ServiceInstance instance) {
    return names.computeIfAbsent(instance, this::choose);
  }

  private String choose(ServiceInstance instance) {
    if (!instance.node().isEmpty()) {
      return instance.node();
    }
    if (!hosted.getOrDefault(instance, "").isEmpty()) {
      return hosted.get(instance);
    }
    boolean isNeeded = instance.id().length() < GENERATED_LENGTH || hasReplica(instance);
    return isNeeded && !instance.label().isEmpty() && !instance.label().equals(instance.service())
        ? instance.service() + " " + instance.label()
        : instance.service();
  }

  private boolean hasReplica(ServiceInstance instance) {
    LongSummaryStatistics own = times.get(instance);
    return times.entrySet().stream()
        .anyMatch(
            other ->
                other.getKey().service().equals(instance.service())
                    && !other.getKey().equals(instance)
                    && other.getValue().getMin() <= own.getMax()
                    && own.getMin() <= other.getValue().getMax());
  }
}
