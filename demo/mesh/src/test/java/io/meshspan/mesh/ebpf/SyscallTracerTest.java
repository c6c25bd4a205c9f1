package io.meshspan.mesh.ebpf;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces this process's system calls in the kernel. Skipped without permission. */
@Tag("slow")
final class SyscallTracerTest {
  private static final AttributeKey<String> NAME = AttributeKey.stringKey("ebpf.syscall.name");
  private static final AttributeKey<Long> DURATION = AttributeKey.longKey("ebpf.syscall.duration");
  private static final AttributeKey<Long> RETURNED =
      AttributeKey.longKey("ebpf.syscall.return_value");

  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                  .build())
          .build();
  private final Tracer spans = sdk.getTracer("test");
  @TempDir Path directory;
  private KernelObject object;
  private SyscallTracer tracer;
  private ContextStorage storage;

  @BeforeEach
  void begin() throws Exception {
    KernelPermission.assumeGiven();
    object = KernelObject.load(ProgramObject.SYSCALLS);
    tracer = SyscallTracer.begin(object);
    storage = tracer.wrap(ContextStorage.get());
  }

  @AfterEach
  void end() {
    if (tracer != null) {
      tracer.close();
    }
    sdk.close();
  }

  private long number(String map, int index) {
    return object.map(map).number(index);
  }

  private long count(String call) {
    SystemCalls calls = SystemCalls.here().orElseThrow();
    return IntStream.range(0, 400)
        .filter(number -> calls.name(number).equals(call))
        .mapToLong(number -> number("counts", number))
        .sum();
  }

  private long timed() {
    return IntStream.range(0, 64).mapToLong(power -> number("latencies", power)).sum();
  }

  private SpanData inSpan(String name, Work work) throws Exception {
    Span span = spans.spanBuilder(name).setNoParent().startSpan();
    Scope scope = storage.attach(Context.root().with(span));
    try {
      work.run();
    } finally {
      scope.close();
      span.end();
    }
    return ((ReadableSpan) span).toSpanData();
  }

  private interface Work {
    void run() throws Exception;
  }

  private FileChannel file(String name) throws Exception {
    return FileChannel.open(
        directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private static List<EventData> calls(SpanData span, String name) {
    return span.getEvents().stream()
        .filter(event -> event.getName().equals("ebpf.syscall"))
        .filter(event -> name.equals(event.getAttributes().get(NAME)))
        .toList();
  }

  @Test
  void aSpanHasAnEventForItsDiskSync() throws Exception {
    long syncsBefore = count("fdatasync");
    long hitsBefore = number("totals", 0);
    SpanData span;
    try (FileChannel file = file("log")) {
      span =
          inSpan(
              "commit",
              () -> {
                file.write(ByteBuffer.wrap(new byte[300_000]));
                file.force(false);
              });
    }
    assertThat(count("fdatasync") - syncsBefore).isEqualTo(1);
    assertThat(number("totals", 0) - hitsBefore).as("the C library's function too").isEqualTo(1);
    EventData sync = calls(span, "fdatasync").get(0);
    long nanos = sync.getAttributes().get(DURATION);
    assertThat(sync.getAttributes().get(RETURNED)).isZero();
    assertThat(nanos).isBetween(1L, span.getEndEpochNanos() - span.getStartEpochNanos());
    assertThat(sync.getEpochNanos())
        .isBetween(
            span.getStartEpochNanos() - 5_000_000, span.getEndEpochNanos() - nanos + 5_000_000);
    assertThat(calls(span, "write")).isNotEmpty();
    assertThat(calls(span, "write").get(0).getAttributes().get(RETURNED)).isPositive();
  }

  @Test
  void concurrentSpansHaveOnlyTheirOwnCalls() throws Exception {
    Map<String, Integer> written = new ConcurrentHashMap<>();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    List<Future<SpanData>> spans = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      int bytes = 100_000 + i; // identifies the span by its return value
      written.put("span " + i, bytes);
      String name = "span " + i;
      spans.add(
          threads.submit(
              () -> {
                try (FileChannel file = file(name)) {
                  return inSpan(
                      name,
                      () -> {
                        file.write(ByteBuffer.allocateDirect(bytes));
                        file.force(false);
                      });
                }
              }));
    }
    for (Future<SpanData> each : spans) {
      SpanData span = each.get(1, TimeUnit.MINUTES);
      assertThat(calls(span, "fdatasync")).as(span.getName()).hasSize(1);
      assertThat(calls(span, "write"))
          .as(span.getName())
          .singleElement()
          .satisfies(
              call ->
                  assertThat(call.getAttributes().get(RETURNED))
                      .isEqualTo((long) written.get(span.getName())));
    }
    threads.shutdown();
  }

  @Test
  void callsOfAChildSpanAreNotItsParents() throws Exception {
    SpanData[] inner = new SpanData[1];
    SpanData outer;
    try (FileChannel file = file("nested")) {
      outer =
          inSpan(
              "outer",
              () -> {
                file.write(ByteBuffer.allocateDirect(200_000));
                inner[0] = inSpan("inner", () -> file.force(false));
                file.write(ByteBuffer.allocateDirect(100_000));
              });
    }
    assertThat(calls(inner[0], "fdatasync")).hasSize(1);
    assertThat(calls(inner[0], "write")).isEmpty();
    assertThat(calls(outer, "fdatasync")).isEmpty();
    assertThat(calls(outer, "write"))
        .extracting(call -> call.getAttributes().get(RETURNED))
        .containsExactly(200_000L, 100_000L);
  }

  @Test
  void aSpanKeepsItsEightLongestCalls() throws Exception {
    SpanData span;
    try (FileChannel file = file("many")) {
      span =
          inSpan(
              "many",
              () -> {
                for (int i = 0; i < 50; i++) {
                  file.write(ByteBuffer.allocateDirect(4_096));
                }
                file.force(false);
              });
    }
    assertThat(span.getEvents()).hasSizeBetween(1, 8);
    assertThat(calls(span, "fdatasync")).hasSize(1);
  }

  @Test
  void readingSyncsFromTheRingBufferRecordsASpan() throws Exception {
    Meshspan meshspan = Meshspan.of(sdk);
    tracer.readSyncs(meshspan);
    exporter.reset();
    assertThat(tracer.readSyncs(meshspan)).isEmpty();
    assertThat(exporter.getFinishedSpanItems()).as("nothing was read").isEmpty();
    try (FileChannel file = file("ring")) {
      for (int i = 0; i < 5; i++) {
        file.write(ByteBuffer.wrap(new byte[100]));
        file.force(false);
      }
    }
    assertThat(tracer.readSyncs(meshspan)).hasSize(5).allMatch(sync -> sync.nanos() > 0);
    SpanData span = exporter.getFinishedSpanItems().get(0);
    assertThat(span.getName()).isEqualTo("ebpf.buffer_read");
    assertThat(span.getAttributes().get(AttributeKey.longKey("ebpf.events.count"))).isEqualTo(5);
    assertThat(span.getAttributes().get(AttributeKey.longKey("ebpf.events.lost"))).isZero();
  }

  @Test
  void lostEventsAreCounted() throws Exception {
    Meshspan meshspan = Meshspan.of(sdk);
    tracer.readSyncs(meshspan);
    exporter.reset();
    int syncs = 2_000; // 56 bytes each; the buffer has 64 KiB
    try (FileChannel file = file("flood")) {
      for (int i = 0; i < syncs; i++) {
        file.force(false);
      }
    }
    int read = tracer.readSyncs(meshspan).size();
    SpanData span = exporter.getFinishedSpanItems().get(0);
    assertThat(read).isLessThan(syncs);
    assertThat(span.getAttributes().get(AttributeKey.longKey("ebpf.events.lost")))
        .isEqualTo(syncs - read);
  }

  @Test
  void eventCountsInSpansEqualTheKernelsMaps() throws Exception {
    Meshspan meshspan = Meshspan.of(sdk);
    tracer.traceTo(meshspan);
    tracer.readSyncs(meshspan);
    exporter.reset();
    long syncsBefore = count("fdatasync") + count("fsync");
    long hitsBefore = number("totals", 0);
    try (FileChannel file = file("counted")) {
      inSpan("commit", () -> force(file, 3));
      tracer.readSyncs(meshspan);
      force(file, 2_000); // more than the buffer's capacity
      tracer.readSyncs(meshspan);
    }
    long syncs = count("fdatasync") + count("fsync") - syncsBefore;
    assertThat(told("ebpf.buffer_read", "ebpf.events.count", "ebpf.events.lost")).isEqualTo(syncs);
    assertThat(number("totals", 0) - hitsBefore).as("the C library's functions").isEqualTo(syncs);
    assertThat(told("ebpf.buffer_read", "ebpf.events.lost")).isPositive();
  }

  private static void force(FileChannel file, int times) throws IOException {
    for (int i = 0; i < times; i++) {
      file.force(false);
    }
  }

  private long told(String operation, String... counts) {
    return exporter.getFinishedSpanItems().stream()
        .filter(span -> span.getName().equals(operation))
        .flatMap(
            span -> Stream.of(counts).map(AttributeKey::longKey).map(span.getAttributes()::get))
        .mapToLong(Long::longValue)
        .sum();
  }

  @Test
  void aProbeHitIsAChildSpan() throws Exception {
    tracer.traceTo(Meshspan.of(sdk));
    try (FileChannel file = file("probe")) {
      inSpan("commit", () -> file.force(true));
    }
    SpanData probe =
        exporter.getFinishedSpanItems().stream()
            .filter(span -> span.getName().equals("ebpf.probe"))
            .findFirst()
            .orElseThrow();
    assertThat(probe.getAttributes().get(AttributeKey.stringKey("ebpf.probe.type")))
        .isEqualTo("uprobe");
    assertThat(probe.getAttributes().get(AttributeKey.longKey("process.pid")))
        .isEqualTo(ProcessHandle.current().pid());
  }

  @Test
  void aLogSyncJoinsTheTraceOfTheWaitingRequest() throws Exception {
    Meshspan meshspan = Meshspan.of(sdk);
    tracer.readSyncs(meshspan);
    exporter.reset();
    Span first = spans.spanBuilder("first").startSpan();
    Span second = spans.spanBuilder("second").startSpan();
    tracer.logSyncStarts(6);
    tracer.logSyncStarts(8);
    try (FileChannel log = file("raft-log")) {
      log.write(ByteBuffer.wrap(new byte[100]));
      log.force(false);
    }
    tracer.logEntryApplied(6, TraceContext.of(spans.spanBuilder("synced before").startSpan()));
    tracer.logEntryApplied(7, TraceContext.of(first));
    tracer.logEntryApplied(8, TraceContext.of(second));
    tracer.readSyncs(meshspan);

    SpanData sync =
        exporter.getFinishedSpanItems().stream()
            .filter(span -> span.getName().equals("ebpf.probe"))
            .findFirst()
            .orElseThrow();
    assertThat(sync.getParentSpanContext().getSpanId())
        .isEqualTo(second.getSpanContext().getSpanId());
    assertThat(sync.getLinks())
        .singleElement()
        .satisfies(
            link ->
                assertThat(link.getSpanContext().getSpanId())
                    .isEqualTo(first.getSpanContext().getSpanId()));
    assertThat(sync.getAttributes().get(AttributeKey.stringKey("ebpf.probe.type")))
        .isEqualTo("raw_tracepoint");
    EventData call = calls(sync, "fdatasync").get(0);
    assertThat(call.getAttributes().get(DURATION))
        .isEqualTo(sync.getEndEpochNanos() - sync.getStartEpochNanos());
  }

  @Test
  void everyTimedCallIsInTheHistogramOnce() throws Exception {
    long before = timed();
    try (FileChannel file = file("timed")) {
      for (int i = 0; i < 100; i++) {
        file.write(ByteBuffer.wrap(new byte[1]));
      }
    }
    assertThat(timed() - before).isGreaterThanOrEqualTo(100);
  }
}
