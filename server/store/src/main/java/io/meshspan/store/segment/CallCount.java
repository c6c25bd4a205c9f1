package io.meshspan.store.segment;

import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import java.util.List;
import java.util.Set;

/**
 * The number of calls between two resources: spans of the callee whose parent is in a caller.
 *
 * @param callers the resources of the spans with the parent's id; usually one
 */
public record CallCount(Set<Resource> callers, Resource callee, long calls) {
  /** Reports counts to an observer. Callers that it gives the same name count once. */
  public static Next report(List<CallCount> counts, ServiceCallObserver to) {
    for (CallCount count : counts) {
      for (String caller : count.namesOfCallers(to)) {
        if (to.accept(caller, to.nameOf(count.callee), count.calls) == Next.STOP) {
          return Next.STOP;
        }
      }
    }
    return Next.CONTINUE;
  }

  private List<String> namesOfCallers(ServiceCallObserver naming) {
    return callers.size() == 1
        ? List.of(naming.nameOf(callers.iterator().next()))
        : callers.stream().map(naming::nameOf).distinct().toList();
  }
}
