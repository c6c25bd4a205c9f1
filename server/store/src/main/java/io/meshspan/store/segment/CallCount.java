package io.meshspan.store.segment;

import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import java.util.List;
import java.util.Set;

/**
 * How many spans of one process have their parent in another, or in the same.
 *
 * @param callers the resources of the spans with the parent's id; usually one
 */
public record CallSum(Set<Resource> callers, Resource callee, long calls) {
  /** Passes sums on. Callers that the observer gives the same name count once. */
  public static Next pass(List<CallSum> sums, ServiceCallObserver to) {
    for (CallSum sum : sums) {
      for (String caller : sum.namesOfCallers(to)) {
        if (to.accept(caller, to.nameOf(sum.callee), sum.calls) == Next.STOP) {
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
