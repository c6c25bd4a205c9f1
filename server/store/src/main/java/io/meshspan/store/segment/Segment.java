package io.meshspan.store.segment;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An immutable, memory-mapped file of spans. The heap holds only its block index and, behind a soft
 * reference, its {@link SegmentTables}. Thread-safe.
 *
 * <p>Damaged blocks are skipped and reported by {@link #damagedBlocks}. A query that meets invalid
 * content behind a valid checksum throws an {@link java.io.UncheckedIOException} whose cause is a
 * {@link DamagedSegmentException}.
 */
public final class Segment implements TraceSource {
  private final Path path;
  private final long number;
  private final ByteBuffer bytes;
  private final ByteBuffer[] sections;
  private final BlockIndex index;
  private final Optional<TimeRange> starts;
  private final TracePartIndex parts;
  private final TraceIdBloomFilter linkTargets;
  private final RollupReader rollups;
  private final CorruptionDetector corruptionDetector = new CorruptionDetector(this);
  private final DeflateCodec codec = new DeflateCodec();
  private final BitSet verified = new BitSet();
  private final BitSet damaged = new BitSet();
  private SoftReference<SegmentTables> tables = new SoftReference<>(null);
  private final HiddenRows hidden = new HiddenRows();
  private final SoftCache<BlockRange, CallAggregator> callCache = new SoftCache<>(hidden::version);
  private volatile ShapeCounts.Source shapeCounts = shapes -> Optional.empty();
  private final VisibleShapes visibleShapes = new VisibleShapes(this);

  private Segment(Path path, long number, ByteBuffer bytes, ByteBuffer[] sections) {
    this.path = path;
    this.number = number;
    this.bytes = bytes;
    this.sections = sections;
    this.index = BlockIndex.read(new ByteReader(sections[SegmentFormat.INDEX]));
    this.parts =
        new TracePartIndex(sections[SegmentFormat.TRACE_IDS], sections[SegmentFormat.PART_ORDER]);
    parts.check(index.parts());
    for (BlockIndex.Entry entry : index.entries()) {
      Objects.checkFromIndexSize(entry.offset(), entry.length(), bytes.limit());
      Objects.checkFromIndexSize(
          entry.filterOffset(), entry.filterLength(), sections[SegmentFormat.TEXT_FILTERS].limit());
      Objects.checkFromToIndex(
          entry.bounds().minStart(), entry.bounds().maxStart(), Long.MAX_VALUE);
    }
    this.starts = index.starts();
    ByteBuffer filters = sections[SegmentFormat.TEXT_FILTERS];
    int afterBlocks = index.entries().stream().mapToInt(BlockIndex.Entry::filterLength).sum();
    this.linkTargets =
        new TraceIdBloomFilter(filters.slice(afterBlocks, filters.limit() - afterBlocks));
    this.rollups = new RollupReader(this, sections[SegmentFormat.ROLLUPS], hidden, codec);
  }

  /**
   * Opens a file. Blocks are verified when they are read.
   *
   * @param number unique in the store
   * @throws DamagedSegmentException if the file is not a segment or its index is damaged
   * @throws IOException if it cannot be read, or another version of Meshspan wrote it
   */
  public static Segment open(Path path, long number) throws IOException {
    ByteBuffer bytes;
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      if (file.size() > Integer.MAX_VALUE) {
        throw new DamagedSegmentException("the file is larger than 2 GiB");
      }
      bytes = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
    }
    return of(path, number, bytes);
  }

  static Segment of(Path path, long number, ByteBuffer bytes) throws IOException {
    try {
      return new Segment(path, number, bytes, SegmentFormat.sections(path, bytes));
    } catch (RuntimeException e) {
      throw new DamagedSegmentException("the index is invalid", e);
    }
  }

  public Path path() {
    return path;
  }

  public long number() {
    return number;
  }

  /** The size of its file. */
  public long bytes() {
    return bytes.limit();
  }

  /** The checksum of the footer, which depends on the whole file. */
  public int checksum() {
    return bytes.getInt(bytes.limit() - 2 * Integer.BYTES);
  }

  /** The number of spans that are not hidden. */
  public long spans() {
    return index.spans() - hidden.count();
  }

  /** The estimated heap usage in bytes of its decoded {@link SegmentTables}. */
  public long tablesHeapBytes() {
    return index.tablesHeapBytes();
  }

  public SegmentLineage lineage() {
    return index.lineage();
  }

  /** From the first to the last start of a span; empty for a segment without spans. */
  public Optional<TimeRange> starts() {
    return starts;
  }

  /** Whether no span is hidden, and no damaged block was found so far. */
  public boolean isIntact() {
    synchronized (verified) {
      return hidden.count() == 0 && damaged.isEmpty();
    }
  }

  /** The damaged blocks that were found so far. */
  public List<DamagedBlock> damagedBlocks() {
    List<DamagedBlock> all = new ArrayList<>();
    synchronized (verified) {
      damaged.stream()
          .mapToObj(index.entries()::get)
          .forEach(entry -> all.add(new DamagedBlock(entry.offset(), entry.length())));
    }
    return all;
  }

  /**
   * A part of the file whose checksum or content is wrong.
   *
   * @param offset the offset of its first byte
   */
  public record DamagedBlock(long offset, long length) {}

  BlockIndex index() {
    return index;
  }

  CorruptionDetector corruptionDetector() {
    return corruptionDetector;
  }

  SoftCache<BlockRange, CallAggregator> callCache() {
    return callCache;
  }

  /** Tells scans where the stored counts of this segment are. */
  public void useShapeCounts(ShapeCounts.Source source) {
    shapeCounts = source;
  }

  ShapeCounts.Source shapeCounts() {
    return shapeCounts;
  }

  SegmentTables tables() {
    synchronized (codec) {
      SegmentTables read = tables.get();
      if (read == null) {
        read = readTables();
        tables = new SoftReference<>(read);
      }
      return read;
    }
  }

  /** Frees the cached tables. A later query reads them again. */
  public void evictTables() {
    synchronized (codec) {
      tables.clear();
    }
  }

  private SegmentTables readTables() {
    return corruptionDetector.shared(
        "tables",
        () -> SegmentTables.read(sections[SegmentFormat.TABLES], tablesHeapBytes(), codec));
  }

  /** Caches nothing: all segments are asked for these, and their tables would fill the heap. */
  private List<SpanShape> allShapes() {
    synchronized (codec) {
      return Objects.requireNonNullElseGet(tables.get(), this::readTables).shapes();
    }
  }

  void markDamaged(int block) {
    synchronized (verified) {
      damaged.set(block);
    }
  }

  /** Empty if the block is damaged. */
  Optional<Block> block(int number, SegmentTables shared) {
    BlockIndex.Entry entry = index.entries().get(number);
    ByteBuffer slice = bytes.slice(entry.offset(), entry.length());
    boolean isVerified;
    synchronized (verified) {
      if (damaged.get(number)) {
        return Optional.empty();
      }
      isVerified = verified.get(number);
    }
    if (!isVerified) {
      // Outside of the lock: this may wait for the disk.
      boolean isValid = SegmentFormat.checksum(slice) == entry.checksum();
      synchronized (verified) {
        (isValid ? verified : damaged).set(number);
      }
      if (!isValid) {
        return Optional.empty();
      }
    }
    return Optional.of(new Block(entry, slice, shared, codec));
  }

  /** The undamaged blocks whose bounds are accepted, read lazily. */
  Iterable<Block> blocks(Predicate<BlockBounds> bounds) {
    return () ->
        index.entries().stream()
            .filter(entry -> bounds.test(entry.bounds()))
            .flatMap(entry -> block(entry.number(), tables()).stream())
            .iterator();
  }

  StringBloomFilter textFilter(int block) {
    BlockIndex.Entry entry = index.entries().get(block);
    return new StringBloomFilter(
        sections[SegmentFormat.TEXT_FILTERS].slice(entry.filterOffset(), entry.filterLength()));
  }

  /** The number of trace parts. */
  public int parts() {
    return index.parts();
  }

  /** The trace of each part. */
  public Stream<TraceId> traceIds() {
    return IntStream.range(0, parts()).mapToObj(parts::idOf);
  }

  List<Integer> partNumbers(TraceId id) {
    return parts.of(id);
  }

  TraceId traceId(int part) {
    return parts.idOf(part);
  }

  @Override
  public int partsOf(TraceId id) {
    return parts.of(id).size();
  }

  @Override
  public List<Span> spansOf(TraceId id) {
    return spansOf(id, new BlockCache());
  }

  @Override
  public List<Span> spansOf(TraceId id, BlockCache cache) {
    if (partsOf(id) == 0) {
      return List.of();
    }
    List<Span> spans = new ArrayList<>();
    forEachPart(id, cache, (traces, trace) -> spans.addAll(traces.spans(trace)));
    return spans;
  }

  private void forEachPart(
      TraceId id, BlockCache cache, BiConsumer<BlockTraceReader, Integer> action) {
    for (int part : parts.of(id)) {
      int block = index.blockOf(part);
      int trace = part - index.entries().get(block).firstTrace();
      corruptionDetector.run(
          () ->
              cache
                  .get(
                      this,
                      block,
                      () -> block(block, tables()).map(read -> new BlockTraceReader(this, read)))
                  .ifPresent(traces -> action.accept(traces, trace)));
    }
  }

  @Override
  public void hide(TraceId id, BitSet spans) {
    int from = 0;
    for (int part : parts.of(id)) {
      Optional<Block> block =
          spans.isEmpty() ? Optional.empty() : block(index.blockOf(part), tables());
      int[] rows = {};
      if (block.isPresent()) {
        int trace = part - block.get().firstTrace();
        int[] firstRows = block.get().firstRows();
        int to = from + firstRows[trace + 1] - firstRows[trace];
        rows = spans.get(from, to).stream().map(span -> firstRows[trace] + span).toArray();
        from = to;
      }
      hidden.set(part, rows);
    }
  }

  @Override
  public Set<TraceId> tracesWithHiddenSpans() {
    return hidden.parts().stream().map(parts::idOf).collect(Collectors.toSet());
  }

  /** Increases whenever spans are hidden or shown again. */
  long hiddenVersion() {
    return hidden.version();
  }

  BitSet hiddenRows(Block block) {
    return hidden.of(block);
  }

  @Override
  public void identitiesOf(TraceId id, BlockCache cache, Consumer<Span.Identity> to) {
    forEachShape(
        id,
        cache,
        (span, shape) ->
            to.accept(
                new Span.Identity(
                    span,
                    shape.kind(),
                    shape.resource().service(),
                    shape.name().equals(LogSpans.NAME))));
  }

  @Override
  public void resourcesOf(TraceId id, BlockCache cache, BiConsumer<SpanId, Resource> to) {
    forEachShape(id, cache, (span, shape) -> to.accept(span, shape.resource()));
  }

  private void forEachShape(TraceId id, BlockCache cache, BiConsumer<SpanId, SpanShape> to) {
    forEachPart(id, cache, (traces, trace) -> traces.shapes(trace, to));
  }

  @Override
  public long latestPartStart() {
    List<BlockIndex.Entry> blocks = index.entries();
    return blocks.isEmpty() ? 0 : blocks.get(blocks.size() - 1).bounds().lastTraceStart();
  }

  @Override
  public Iterator<TracePart> newestFirst(
      TraceFilter filter, Predicate<TraceId> isElsewhere, BooleanSupplier shouldContinue) {
    if (!starts().map(filter.range()::overlaps).orElse(false)) {
      return Collections.emptyIterator();
    }
    return corruptionDetector.scan(new ReverseTraceScan(this, filter, isElsewhere, shouldContinue));
  }

  /** All traces, by the start of their first span here. */
  public Iterator<TracePart> oldestFirst() {
    return corruptionDetector.scan(new ForwardTraceScan(this));
  }

  /** Passes matching spans to an observer, in any order. */
  public TraceVisitor.Next observe(SpanProjection projection, SpanObserver observer) {
    return corruptionDetector.get(() -> SpanScan.run(this, projection, observer));
  }

  /** Adds the keys of spans that start in the range, and possibly of others in their blocks. */
  public void addKeys(TimeRange range, Set<AttributeKey> to) {
    corruptionDetector.run(() -> new AttributeKeyScan(this, range).addTo(to));
  }

  public Set<ServiceOperation> operations() {
    Set<ServiceOperation> all = new HashSet<>();
    for (SpanShape shape :
        hidden.count() == 0 ? allShapes() : corruptionDetector.get(visibleShapes::get)) {
      all.add(
          new ServiceOperation(
              shape.resource().service(), new Operation(shape.name(), shape.kind())));
    }
    return all;
  }

  public record ServiceOperation(String service, Operation operation) {}

  /** The links to these traces. */
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return corruptionDetector.get(() -> LinkScan.run(this, parts, linkTargets, ids));
  }

  public RollupReader rollups() {
    return rollups;
  }
}
