package io.meshspan.backend.api.tempo;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.GrpcClient;
import io.meshspan.backend.TestServers;
import io.meshspan.proto.tempo.QueryRangeRequest;
import io.meshspan.proto.tempo.QueryRangeResponse;
import io.meshspan.proto.tempo.Sample;
import io.meshspan.proto.tempo.TimeSeries;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streamed metrics over gRPC, with a store that advances the clock for each span. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StreamedMetricsTest {
  private static final long START = 1_700_000_000L * 1_000_000_000;

  /** Not a whole minute, which would be answered from precomputed sums. */
  private static final long STEP = 61L * 1_000_000_000;

  private static final int STEPS = 60;
  private static final int SPANS = 3_000;

  private final SpanStore store = new MemoryStore(new StoreLimits(10_000, 100, 1L << 28));
  private final AtomicLong nanoTime = new AtomicLong();
  private volatile Duration timePerVisit = Duration.ZERO;
  private Server server;
  private GrpcClient client;

  @BeforeAll
  void start() {
    store.append(LongStream.range(0, SPANS).mapToObj(StreamedMetricsTest::span).toList());
    ServerBuilder builder = TestServers.builder();
    new StreamingQuerier(QueryService.of(slowStore()), nanoTime::get).mount(builder);
    server = builder.build();
    server.start().join();
    client = new GrpcClient(server.activeLocalPort());
  }

  /** Every second trace has another span half an hour later. */
  private static Span span(long i) {
    long trace = i / 3 * 2 + (i % 3 == 0 ? 1 : 2);
    long start = START + (i % 3 == 2 ? 30 : 1) * STEP + i / 3 * STEP / 40 + 1;
    return Span.builder(new TraceId(0, trace), new SpanId(i + 1), "raft.commit")
        .times(start, start + 1_000 * (i % 7 + 1))
        .attributes(List.of(Attribute.of("peer", "node-" + i % 3)))
        .resource(Resource.ofService("node-" + i % 4))
        .build();
  }

  private SpanStore slowStore() {
    return (SpanStore)
        Proxy.newProxyInstance(
            SpanStore.class.getClassLoader(),
            new Class<?>[] {SpanStore.class},
            (proxy, method, arguments) -> {
              if (Set.of("withWarnings", "withPermit", "sum", "sample")
                  .contains(method.getName())) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
              }
              if (method.getName().equals("scan")) {
                TraceVisitor visitor = (TraceVisitor) arguments[1];
                arguments[1] =
                    (TraceVisitor)
                        trace -> {
                          nanoTime.addAndGet(timePerVisit.toNanos());
                          return visitor.visit(trace);
                        };
              } else if (method.getName().equals("observe")) {
                SpanObserver observer = (SpanObserver) arguments[1];
                arguments[1] =
                    (SpanObserver)
                        span -> {
                          nanoTime.addAndGet(timePerVisit.toNanos());
                          return observer.accept(span);
                        };
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @AfterAll
  void end() {
    client.close();
    server.close();
    store.close();
  }

  private List<QueryRangeResponse> ask(String query) {
    return client.all(
        "tempopb.StreamingQuerier/MetricsQueryRange",
        QueryRangeRequest.newBuilder()
            .setQuery(query)
            .setStart(START)
            .setEnd(START + STEPS * STEP)
            .setStep(STEP)
            .build(),
        QueryRangeResponse.parser());
  }

  private List<QueryRangeResponse> askSlowly(String query, int millisPerVisit) {
    timePerVisit = Duration.ofMillis(millisPerVisit);
    try {
      return ask(query);
    } finally {
      timePerVisit = Duration.ZERO;
    }
  }

  private static Map<List<Object>, Double> numbers(QueryRangeResponse message) {
    Map<List<Object>, Double> numbers = new HashMap<>();
    for (TimeSeries series : message.getSeriesList()) {
      for (Sample sample : series.getSamplesList()) {
        numbers.put(List.of(series.getLabelsList(), sample.getTimestampMs()), sample.getValue());
      }
    }
    return numbers;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{} | rate()",
        "{} | count_over_time() by (resource.service.name)",
        "{ name = \"raft.commit\" } | quantile_over_time(duration, 0.5, 0.9)",
        "{} | rate() by (resource.service.name) | topk(2)",
        "{} | count_over_time() by (span.peer)"
      })
  void completedIntervalsAreSentEarlyAndAreFinal(String query) {
    List<QueryRangeResponse> messages = askSlowly(query, 1);

    QueryRangeResponse whole = ask(query).get(0);

    Map<List<Object>, Double> last = numbers(messages.get(messages.size() - 1));
    assertThat(last).isEqualTo(numbers(whole)).isNotEmpty();
    List<QueryRangeResponse> before =
        messages.subList(0, messages.size() - 1).stream()
            .filter(each -> each.getSeriesCount() > 0)
            .toList();
    assertThat(before).hasSizeGreaterThan(1);
    long earliest = Long.MAX_VALUE;
    for (QueryRangeResponse part : before) {
      Map<List<Object>, Double> values = numbers(part);
      assertThat(last).containsAllEntriesOf(values);
      long latest =
          values.keySet().stream().mapToLong(key -> (long) key.get(1)).max().orElseThrow();
      assertThat(latest).as("newest first, each once").isLessThan(earliest);
      earliest = values.keySet().stream().mapToLong(key -> (long) key.get(1)).min().orElseThrow();
      assertThat(part.getMetrics().getCompletedJobs()).isZero();
      assertThat(part.getMetrics().getTotalJobs()).isEqualTo(1);
    }
    QueryRangeResponse end = messages.get(messages.size() - 1);
    assertThat(end.getMetrics().getCompletedJobs()).isEqualTo(1);
    assertThat(end.getMetrics().getInspectedSpans())
        .isEqualTo(whole.getMetrics().getInspectedSpans());
    assertThat(end.getMetrics().getInspectedTraces())
        .isEqualTo(whole.getMetrics().getInspectedTraces());
  }

  @Test
  void queriesThatCannotRunByIntervalsReportProgressOnly() {
    String query = "{ span.peer = \"node-1\" } | rate() by (rootName)";
    List<QueryRangeResponse> messages = askSlowly(query, 4);
    assertThat(messages).hasSizeGreaterThan(2);
    for (QueryRangeResponse each : messages.subList(0, messages.size() - 1)) {
      assertThat(each.getSeriesList()).isEmpty();
    }
    assertThat(messages.get(1).getMetrics().getInspectedTraces())
        .isGreaterThan(messages.get(0).getMetrics().getInspectedTraces());

    assertThat(numbers(messages.get(messages.size() - 1))).isEqualTo(numbers(ask(query).get(0)));
  }

  @Test
  void aFastQuerySendsOneMessage() {

    assertThat(ask("{} | rate()")).hasSize(1);
  }
}
