package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The calls between processes in a run of blocks. Thread-safe once it is read. */
public final class CallSums {
  private final Segment segment;
  private final SplitCalls split;
  private List<CallSum> withinParts = List.of();

  private CallSums(Segment segment) {
    this.segment = segment;
    this.split = new SplitCalls(segment);
  }

  /** A task for each run of blocks with spans in the range. Any thread may run them. */
  public static List<Supplier<List<CallSum>>> tasks(
      Segment segment, TimeRange range, CallerSources sources) {
    return BlockRun.of(segment.index(), range).stream()
        .<Supplier<List<CallSum>>>map(
            run -> () -> segment.guard().get(() -> of(segment, run, range)).all(sources))
        .toList();
  }

  private List<CallSum> all(CallerSources sources) {
    List<CallSum> all = new ArrayList<>(withinParts);
    all.addAll(split.sums(sources));
    return all;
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
    List<Sum> sums = new ArrayList<>();
    for (int number = run.from(); number < run.to(); number++) {
      if (segment.index().entries().get(number).bounds().overlap(range)) {
        segment.block(number, tables).ifPresent(block -> add(block, range, pairs, sums));
      }
    }
    withinParts =
        sums.stream().map(sum -> new CallSum(Set.of(sum.caller), sum.callee, sum.calls)).toList();
    return this;
  }

  private void add(Block block, TimeRange range, LongNumbers pairs, List<Sum> sums) {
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
        addSplit(
            block,
            row,
            foreign < 0
                ? block.numbers(Section.SPAN_IDS)[parent]
                : block.numbers(Section.FOREIGN_PARENTS)[foreign]);
      }
    }
  }

  private void addSplit(Block block, int row, long parentId) {
    int trace = new BlockTraces(segment, block).traceOf(row);
    long[] ids = block.numbers(Section.SPAN_IDS);
    int end = block.firstRows()[trace + 1];
    int at = block.firstRows()[trace];
    while (at < end && ids[at] != parentId) {
      at++;
    }
    split.add(block.firstTrace() + trace, parentId, at < end, block.shape(row).resource());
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
