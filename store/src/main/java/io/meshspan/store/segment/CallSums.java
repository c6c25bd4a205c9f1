package io.meshspan.store.segment;

import io.meshspan.store.CallObserver;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/** The calls between processes in a run of blocks. Immutable once it is returned. */
public final class CallSums {
  private final Segment segment;
  private final List<Sum> sums = new ArrayList<>();

  // The spans whose parent is not in their part: the part, the parent's id, and their resource.
  private final LongList parts = new LongList();
  private final LongList parents = new LongList();
  private final List<Resource> callees = new ArrayList<>();

  private CallSums(Segment segment) {
    this.segment = segment;
  }

  /** A task for each run of blocks with spans in the range. Any thread may run them. */
  public static List<Supplier<CallSums>> tasks(Segment segment, TimeRange range) {
    return BlockRun.of(segment.index(), range).stream()
        .<Supplier<CallSums>>map(run -> () -> segment.guard().get(() -> of(segment, run, range)))
        .toList();
  }

  /** A map is asked for again and again, and only the ends of its range change. */
  private static CallSums of(Segment segment, BlockRun run, TimeRange range) {
    boolean isWhole = run.bounds(segment.index()).allMatch(bounds -> bounds.isWithin(range));
    Supplier<CallSums> reading = () -> new CallSums(segment).read(run, range);
    return isWhole ? segment.callsOfRuns().get(run, reading) : reading.get();
  }

  private CallSums read(BlockRun run, TimeRange range) {
    SegmentTables tables = segment.tables();
    LongNumbers pairs = new LongNumbers();
    for (int number = run.from(); number < run.to(); number++) {
      if (segment.index().entries().get(number).bounds().overlap(range)) {
        segment.block(number, tables).ifPresent(block -> add(block, range, pairs));
      }
    }
    return this;
  }

  private void add(Block block, TimeRange range, LongNumbers pairs) {
    int[] parentRows = block.parentRows();
    boolean isInRange = block.bounds().isWithin(range);
    BitSet hidden = segment.hiddenRows(block);
    int nextForeign = 0;
    for (int row = 0; row < parentRows.length; row++) {
      int parent = parentRows[row];
      int foreign = parent == Block.FOREIGN_PARENT ? nextForeign++ : -1;
      if (parent == Block.NO_PARENT
          || hidden.get(row)
          || !(isInRange || range.contains(block.starts()[row]))) {
        continue;
      }
      SpanShape callee = block.shape(row);
      if (foreign < 0 && !hidden.get(parent)) {
        SpanShape caller = block.shape(parent);
        int pair = pairs.of(caller.resourceNumber(), callee.resourceNumber());
        if (pair == sums.size()) {
          sums.add(new Sum(caller.resource(), callee.resource()));
        }
        sums.get(pair).calls++;
      } else {
        parts.add((long) block.firstTrace() + new BlockTraces(segment, block).traceOf(row));
        parents.add(
            foreign < 0
                ? block.numbers(Section.SPAN_IDS)[parent]
                : block.numbers(Section.FOREIGN_PARENTS)[foreign]);
        callees.add(callee.resource());
      }
    }
  }

  public Segment segment() {
    return segment;
  }

  /**
   * Passes the calls on.
   *
   * @param known receives calls whose caller is known
   * @param unresolved receives calls whose caller is in another part or source
   */
  public Next passTo(CallObserver known, CalleeObserver unresolved) {
    for (Sum sum : sums) {
      if (known.accept(known.nameOf(sum.caller), known.nameOf(sum.callee), sum.calls)
          == Next.STOP) {
        return Next.STOP;
      }
    }
    for (int i = 0; i < callees.size(); i++) {
      TraceId trace = segment.traceId((int) parts.get(i));
      if (unresolved.see(trace, new SpanId(parents.get(i)), callees.get(i)) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  private static final class Sum {
    private final Resource caller;
    private final Resource callee;
    private long calls;

    Sum(Resource caller, Resource callee) {
      this.caller = caller;
      this.callee = callee;
    }
  }
}
