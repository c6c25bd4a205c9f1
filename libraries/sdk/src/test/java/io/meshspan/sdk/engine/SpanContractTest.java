package io.meshspan.sdk.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests spans of both engines, separately and together in a trace. */
class SpanContractTest {
  private final InMemorySpanExporter ended = InMemorySpanExporter.create();

  private Tracer tracer(TestedEngine engine) {
    return open(engine).tracers().get("contract");
  }

  private TestedEngine.Started open(TestedEngine engine) {
    return engine.open(
        Sampler.parentBased(Sampler.alwaysOn()),
        SpanLimits.getDefault(),
        SimpleSpanProcessor.create(ended));
  }

  /** Propagators read the IDs while they use a buffer of the thread. */
  @ParameterizedTest
  @EnumSource(TestedEngine.class)
  void injectedHeadersHaveTheIdsThatAreCreatedLazily(TestedEngine engine) {
    Tracer tracer = tracer(engine);
    Context root = Context.root().with(tracer.spanBuilder("root").startSpan());
    Span below = tracer.spanBuilder("below").setParent(root).startSpan();

    assertThat(traceparent(root.with(below))).isEqualTo(expectedHeader(below));
    assertThat(traceparent(root)).isEqualTo(expectedHeader(Span.fromContext(root)));
    Span another = tracer.spanBuilder("another").startSpan();
    assertThat(traceparent(root.with(another))).isEqualTo(expectedHeader(another));
  }

  private static String traceparent(Context context) {
    Map<String, String> headers = new HashMap<>();
    W3CTraceContextPropagator.getInstance().inject(context, headers, Map::put);
    return headers.get("traceparent");
  }

  private static String expectedHeader(Span span) {
    SpanContext context = span.getSpanContext();
    return String.join(
        "-", "00", context.getTraceId(), context.getSpanId(), context.getTraceFlags().asHex());
  }

  @ParameterizedTest
  @CsvSource({
    "MESHSPAN, MESHSPAN",
    "MESHSPAN, OPENTELEMETRY",
    "OPENTELEMETRY, MESHSPAN",
    "OPENTELEMETRY, OPENTELEMETRY"
  })
  void aChildHasItsParentsTraceAndClock(TestedEngine above, TestedEngine below) {
    long before = nanos(Instant.now());
    Span parent = tracer(above).spanBuilder("parent").startSpan();
    try (Scope current = parent.makeCurrent()) {
      assertThat(current).isNotNull();
      tracer(below).spanBuilder("child").startSpan().end();
    }
    parent.end();

    SpanData child = ended.getFinishedSpanItems().get(0);
    SpanData its = ended.getFinishedSpanItems().get(1);
    assertThat(child.getTraceId()).isEqualTo(its.getTraceId());
    assertThat(child.getParentSpanId()).isEqualTo(its.getSpanId()).isNotEqualTo(child.getSpanId());
    assertThat(child.getParentSpanContext()).isEqualTo(parent.getSpanContext());
    assertThat(its.getParentSpanContext().isValid()).isFalse();
    // The engines read different clocks, whose difference depends on the machine.
    long apart = above == below ? 0 : TimeUnit.MILLISECONDS.toNanos(500);
    assertThat(child.getStartEpochNanos()).isGreaterThan(its.getStartEpochNanos() - apart);
    assertThat(child.getEndEpochNanos())
        .isGreaterThanOrEqualTo(child.getStartEpochNanos())
        .isLessThan(its.getEndEpochNanos() + apart);
    assertThat(its.getStartEpochNanos())
        .isBetween(before - TimeUnit.MILLISECONDS.toNanos(500), nanos(Instant.now()));
  }

  private static long nanos(Instant time) {
    return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
  }

  @ParameterizedTest
  @EnumSource
  void theDecisionOfARemoteParentIsKept(TestedEngine engine) {
    for (TraceFlags flags : List.of(TraceFlags.getSampled(), TraceFlags.getDefault())) {
      SpanContext remote =
          SpanContext.createFromRemoteParent(
              "0102030405060708090a0b0c0d0e0f10",
              "f102030405060708",
              flags,
              TraceState.builder().put("vendor", "x").build());
      try (Scope current = Span.wrap(remote).makeCurrent()) {
        assertThat(current).isNotNull();
        Span span = tracer(engine).spanBuilder("child").startSpan();
        assertThat(span.isRecording()).isEqualTo(flags.isSampled());
        assertThat(span.getSpanContext().getTraceId()).isEqualTo(remote.getTraceId());
        assertThat(span.getSpanContext().getTraceFlags()).isEqualTo(flags);
        assertThat(span.getSpanContext().getTraceState()).isEqualTo(remote.getTraceState());
        span.end();
      }
    }
    assertThat(ended.getFinishedSpanItems())
        .singleElement()
        .satisfies(span -> assertThat(span.getParentSpanContext().isRemote()).isTrue());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aSpanSharedByThreadsEndsOnceAndIsThenImmutable(TestedEngine engine)
      throws InterruptedException {
    Tracer tracer = tracer(engine);
    for (int round = 0; round < 100; round++) {
      ended.reset();
      Span span = tracer.spanBuilder("shared").startSpan();
      List<Object> atTheEnd = new ArrayList<>();
      together(
          4,
          thread -> {
            for (int i = 0; i < 30; i++) {
              span.setAttribute("thread." + thread, (long) i).addEvent("event " + i);
              if (i == 20) {
                span.end();
                while (span.isRecording()) { // while another thread ends it
                  Thread.onSpinWait();
                }
                synchronized (atTheEnd) {
                  atTheEnd.add(NormalizedSpan.by(((ReadableSpan) span).toSpanData()));
                }
              }
            }
          });

      assertThat(ended.getFinishedSpanItems()).hasSize(1);
      SpanData data = ended.getFinishedSpanItems().get(0);
      assertThat(atTheEnd)
          .hasSize(4)
          .allSatisfy(snapshot -> assertThat(snapshot).isEqualTo(NormalizedSpan.by(data)));
      assertThat(data.getTotalRecordedEvents()).isEqualTo(data.getEvents().size()).isPositive();
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void concurrentChangesAreAllRecorded(TestedEngine engine) throws InterruptedException {
    Tracer tracer = tracer(engine);
    for (int round = 0; round < 300; round++) {
      ended.reset();
      Span span = tracer.spanBuilder("shared").startSpan();
      together(
          3,
          thread -> {
            for (int i = 0; i < 20; i++) {
              span.setAttribute("thread." + thread + "." + i, (long) i);
            }
          });
      if (round % 2 == 0) {
        span.end();
      } else {
        elsewhere(span::end);
      }

      Attributes attributes = ended.getFinishedSpanItems().get(0).getAttributes();
      assertThat(attributes.size()).isEqualTo(60);
      attributes.forEach((key, value) -> assertThat(key.getKey()).endsWith("." + value));
    }
  }

  @ParameterizedTest
  @EnumSource
  void theLastValueWinsOnAnyThread(TestedEngine engine) throws InterruptedException {
    Span span = tracer(engine).spanBuilder("handed over").startSpan();
    span.setAttribute("a", "first").setAttribute("b", "first").setAttribute("c", "first");
    elsewhere(() -> span.setAttribute("a", "second").setAttribute("b", "second"));
    span.setAttribute("a", "third").setAttribute("d", 4);
    elsewhere(span::end);
    span.setAttribute("a", "too late");

    assertThat(NormalizedSpan.attributes(ended.getFinishedSpanItems().get(0).getAttributes()))
        .isEqualTo(
            NormalizedSpan.attributes(
                Attributes.builder()
                    .put("a", "third")
                    .put("b", "second")
                    .put("c", "first")
                    .put("d", 4)
                    .build()));
  }

  private static void elsewhere(Runnable task) throws InterruptedException {
    Thread thread = new Thread(task);
    thread.start();
    thread.join();
  }

  /** Runs on this thread, which started the span, and on others. */
  private static void together(int threads, IntConsumer task) throws InterruptedException {
    CountDownLatch ready = new CountDownLatch(threads);
    IntConsumer whenAllAre =
        number -> {
          ready.countDown();
          while (ready.getCount() > 0) {
            Thread.onSpinWait();
          }
          task.accept(number);
        };
    List<Thread> others = new ArrayList<>();
    for (int i = 1; i < threads; i++) {
      int number = i;
      others.add(new Thread(() -> whenAllAre.accept(number)));
    }
    others.forEach(Thread::start);
    whenAllAre.accept(0);
    for (Thread other : others) {
      other.join();
    }
  }

  @ParameterizedTest
  @EnumSource
  void afterShutdownNothingIsRecordedAndTheParentIsPropagated(TestedEngine engine) {
    TestedEngine.Started started = open(engine);
    Tracer tracer = started.tracers().get("contract");
    Span parent = tracer.spanBuilder("parent").startSpan();
    started.owner().shutdown().join(10, TimeUnit.SECONDS);

    try (Scope current = parent.makeCurrent()) {
      assertThat(current).isNotNull();
      Span late = tracer.spanBuilder("late").startSpan();
      assertThat(late.isRecording()).isFalse();
      assertThat(late.getSpanContext()).isEqualTo(parent.getSpanContext());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSpanHasTheScopeOfItsTracer(TestedEngine engine) {
    var tracers = open(engine).tracers();
    tracers.get(null).spanBuilder("a").startSpan().end();
    tracers
        .tracerBuilder("scope")
        .setInstrumentationVersion("1")
        .setSchemaUrl("https://schema.example/")
        .build()
        .spanBuilder("b")
        .startSpan()
        .end();

    assertThat(tracers.get("scope")).isSameAs(tracers.get("scope"));
    assertThat(ended.getFinishedSpanItems())
        .extracting(span -> span.getInstrumentationScopeInfo().toString())
        .containsExactly(
            "InstrumentationScopeInfo{name=, version=null, schemaUrl=null, attributes={}}",
            "InstrumentationScopeInfo{name=scope, version=1, schemaUrl=https://schema.example/,"
                + " attributes={}}");
  }

  @ParameterizedTest
  @EnumSource
  void aContextKeepsItsOtherValuesAndTheLastSpan(TestedEngine engine) {
    ContextKey<String> user = ContextKey.named("user");
    ContextKey<String> task = ContextKey.named("task");
    Span ours = tracer(engine).spanBuilder("ours").startSpan();
    Span theirs = tracer(TestedEngine.OPENTELEMETRY).spanBuilder("theirs").startSpan();

    Context context = Context.root().with(user, "ada").with(ours).with(task, "vote");

    assertThat(Span.fromContext(context)).isSameAs(ours);
    assertThat(context.get(user)).isEqualTo("ada");
    assertThat(context.get(task)).isEqualTo("vote");
    assertThat(Span.fromContext(context.with(theirs))).isSameAs(theirs);
    assertThat(Span.fromContext(context.with(theirs).with(ours))).isSameAs(ours);
    assertThat(context.with(theirs).get(task)).isEqualTo("vote");
  }

  /**
   * Otherwise each context would reference the previous one, and each lookup would search them all.
   */
  @ParameterizedTest
  @EnumSource
  void endlessChainsOfContextsDoNotGrow(TestedEngine engine) {
    ContextKey<String> user = ContextKey.named("user");
    Tracer tracer = tracer(engine);
    Context context = Context.root().with(user, "ada");
    for (int i = 0; i < 100_000; i++) {
      context = context.with(tracer.spanBuilder("next").setParent(context).startSpan());
    }
    assertThat(context.get(user)).isEqualTo("ada");
  }

  @Test
  void contextsWithEqualContentAreEqual() {
    SpanContext ours = tracer(TestedEngine.MESHSPAN).spanBuilder("a").startSpan().getSpanContext();
    SpanContext theirs =
        SpanContext.create(
            ours.getTraceId(), ours.getSpanId(), ours.getTraceFlags(), ours.getTraceState());

    assertThat(ours).isEqualTo(theirs).hasSameHashCodeAs(theirs).hasToString(theirs.toString());
  }

  @Test
  void listsAreCopiedWhenSet() {
    List<String> hops = new ArrayList<>(List.of("a", "b"));
    AttributeKey<List<String>> key = AttributeKey.stringArrayKey("hops");
    Span span = tracer(TestedEngine.MESHSPAN).spanBuilder("route").startSpan();
    span.setAttribute(key, hops);
    hops.add("c");
    span.end();

    assertThat(ended.getFinishedSpanItems().get(0).getAttributes().get(key))
        .containsExactly("a", "b");
  }
}
