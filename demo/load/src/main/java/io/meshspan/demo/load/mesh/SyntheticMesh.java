package io.meshspan.demo.load.mesh;

import io.meshspan.api.Meshspan;
import io.meshspan.api.core.Rejection;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * A simulated mesh that produces the spans of a real one: five to nine nodes, each a service with
 * OpenTelemetry's SDK. The caller sets the time, so hours can be simulated in seconds.
 *
 * <pre>{@code
 * try (SyntheticMesh mesh = SyntheticMesh.seeded(42).exportingTo(exporter, 512)) {
 *   for (long now = start; mesh.spans() < 10_000_000; now += gap) {
 *     mesh.play(now);
 *   }
 * }
 * }</pre>
 *
 * <p>The same seed, nodes, families and times produce the same spans, ids included. Not
 * thread-safe.
 */
public final class SyntheticMesh implements AutoCloseable {
  private final SimulatedClock clock = new SimulatedClock();
  private final AtomicLong endedSpans = new AtomicLong();
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<SdkTracerProvider> providers = new ArrayList<>();
  private final ScenarioMix scenarios;

  private SyntheticMesh(Plan plan, Function<String, SpanProcessor> processors) {
    RandomSource seeds = new RandomSource(plan.seed());
    SeededIds ids = new SeededIds(seeds.number());
    for (int i = 1; i <= plan.nodes(); i++) {
      String name = "node-" + i;
      SdkTracerProvider provider =
          SdkTracerProvider.builder()
              .setClock(clock)
              .setIdGenerator(ids)
              .setResource(SimulatedNode.resource(name, seeds))
              .addSpanProcessor(new CommonAttributes(new RandomSource(seeds.number()), endedSpans))
              .addSpanProcessor(processors.apply(name))
              .build();
      providers.add(provider);
      OpenTelemetrySdk sdk = OpenTelemetrySdk.builder().setTracerProvider(provider).build();
      nodes.add(new SimulatedNode(name, Meshspan.of(sdk), 1 + seeds.share()));
    }
    ScenarioContext context = new ScenarioContext(clock, new RandomSource(seeds.number()), nodes);
    scenarios = ScenarioMix.of(plan.families(), context, seeds.number(), endedSpans::get);
  }

  /** Configures a mesh of five nodes with spans of all families. */
  public static Plan seeded(long seed) {
    return new Plan(seed, 5, EnumSet.allOf(Family.class));
  }

  /**
   * Runs one random scenario: a single trace, or a few related ones, such as a round of federated
   * learning.
   *
   * @param epochNanos its start, in nanoseconds since 1970
   * @return the number of spans created
   */
  public int play(long epochNanos) {
    long before = endedSpans.get();
    clock.set(epochNanos);
    try (Scope scope = Context.root().makeCurrent()) { // the caller may have a current span
      Objects.requireNonNull(scope);
      scenarios.play();
    }
    return (int) (endedSpans.get() - before);
  }

  /** The number of spans created so far. */
  public long spans() {
    return endedSpans.get();
  }

  /** Values that the typed API rejected, by reason; empty if there were none. */
  public Map<Rejection, Long> rejections() {
    Map<Rejection, Long> all = new EnumMap<>(Rejection.class);
    for (SimulatedNode node : nodes) {
      node.meshspan().rejections().forEach((why, count) -> all.merge(why, count, Long::sum));
    }
    return all;
  }

  /** Exports incomplete batches and shuts the span processors down. */
  @Override
  public void close() {
    providers.forEach(SdkTracerProvider::shutdown);
  }

  /**
   * Configuration of a mesh. Immutable.
   *
   * @param families traces start with a span of one of these; other families may follow within a
   *     trace, as when a transaction calls contracts
   */
  public record Plan(long seed, int nodes, Set<Family> families) {
    public Plan {
      if (nodes < 5 || nodes > 9) {
        throw new IllegalArgumentException("a synthetic mesh has 5 to 9 nodes, not " + nodes);
      }
      if (families.isEmpty()) {
        throw new IllegalArgumentException("a synthetic mesh needs at least one family");
      }
    }

    public Plan nodes(int count) {
      return new Plan(seed, count, families);
    }

    public Plan families(Set<Family> some) {
      return new Plan(seed, nodes, some);
    }

    /**
     * Creates the mesh. Each node exports its spans in batches of this size, within {@link #play};
     * results are ignored. The caller closes the exporter.
     */
    public SyntheticMesh exportingTo(SpanExporter exporter, int batchSize) {
      return processedBy(node -> new SimulatedNodeProcessor(exporter, batchSize));
    }

    /** Creates the mesh. The function returns the span processor of the node with this name. */
    public SyntheticMesh processedBy(Function<String, SpanProcessor> processors) {
      return new SyntheticMesh(this, processors);
    }
  }
}
