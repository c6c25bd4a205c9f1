package io.meshspan.store.segment;

import io.meshspan.store.CallObserver;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Counts the calls of one block for each pair of resources, and passes the sums on. */
final class CallSums {
  private final CallObserver observer;
  private final List<Sum> sums = new ArrayList<>();

  /** Open addressing. */
  private Sum[] slots = new Sum[256];

  CallSums(CallObserver observer) {
    this.observer = observer;
  }

  void add(SpanShape caller, SpanShape callee) {
    long pair = (long) caller.resourceNumber() << 32 | callee.resourceNumber();
    int slot = slotOf(pair);
    if (slots[slot] != null) {
      slots[slot].calls++;
      return;
    }
    slots[slot] = new Sum(pair, caller.resource(), callee.resource());
    sums.add(slots[slot]);
    if (sums.size() * 2 > slots.length) {
      slots = new Sum[slots.length * 2];
      sums.forEach(sum -> slots[slotOf(sum.pair)] = sum);
    }
  }

  private int slotOf(long pair) {
    int slot = (int) ((pair * 0x9E3779B97F4A7C15L) >>> 40) & (slots.length - 1);
    while (slots[slot] != null && slots[slot].pair != pair) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  /** Passes the sums on, and forgets them. */
  Next flush() {
    for (Sum sum : sums) {
      String caller = observer.nameOf(sum.caller);
      if (observer.accept(caller, observer.nameOf(sum.callee), sum.calls) == Next.STOP) {
        return Next.STOP;
      }
    }
    sums.clear();
    Arrays.fill(slots, null);
    return Next.CONTINUE;
  }

  private static final class Sum {
    private final long pair;
    private final Resource caller;
    private final Resource callee;
    private long calls = 1;

    Sum(long pair, Resource caller, Resource callee) {
      this.pair = pair;
      this.caller = caller;
      this.callee = callee;
    }
  }
}
