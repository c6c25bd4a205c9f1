package io.meshspan.backend.query;

import io.meshspan.store.CallObserver;
import io.meshspan.store.Resource;
import io.meshspan.store.ServiceInstance;
import io.meshspan.store.TraceVisitor.Next;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/** Counts calls between processes within a time limit. Ignores calls within a process. */
final class InstanceCallCounter implements CallObserver {
  private final DependencyCounter count;
  private final IdentityHashMap<Resource, String> names = new IdentityHashMap<>();
  private final Map<String, ServiceInstance> instances = new HashMap<>();

  InstanceCallCounter(Deadline deadline) {
    this.count = new DependencyCounter(deadline);
  }

  @Override
  public String nameOf(Resource resource) {
    return names.computeIfAbsent(resource, this::register);
  }

  private String register(Resource resource) {
    ServiceInstance instance = ServiceInstance.of(resource);
    String name = String.join("\n", instance.service(), instance.id(), instance.node());
    instances.put(name, instance);
    return name;
  }

  @Override
  public Next see(String caller, String callee) {
    return count.see(caller, callee);
  }

  InstanceCalls result() {
    Dependencies all = count.result();
    return new InstanceCalls(
        all.sorted().stream()
            .filter(each -> !each.parent().equals(each.child()))
            .sorted(Comparator.comparingLong(Dependency::calls).reversed())
            .map(
                each ->
                    new InstanceCalls.Edge(
                        instances.get(each.parent()), instances.get(each.child()), each.calls()))
            .toList(),
        all.completeness());
  }
}
