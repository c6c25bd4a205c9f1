package io.meshspan.mesh.learning;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.common.AttributeKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleBiFunction;

/**
 * Forecasts the round-trip times of a node's links.
 *
 * <pre>{@code
 * LinkForecast forecast = new LinkForecast(neighbours, day, System::currentTimeMillis, meshspan);
 * forecast.addMeasurement(neighbour, millis, links.quality(neighbour).get());    // for each probe
 * forecast.expected(links.qualities());
 * }</pre>
 *
 * <p>There are several forecasts a second. Only those for route calculations are traced, and of
 * these one set every five seconds. Thread-safe.
 */
public final class LinkForecast {
  /** How far ahead it forecasts: about the time that other nodes need to learn of a change. */
  public static final Duration AHEAD = Duration.ofSeconds(2);

  public static final String MODEL = "link-quality";

  private static final AttributeKey<String> NEIGHBOUR =
      AttributeKey.stringKey("mesh.destination.id");
  private static final long SPANS_EVERY_MILLIS = 5_000;

  /** Later probes do not count for a forecast. */
  private static final long MAX_DELAY_MILLIS = 750;

  private final Map<NodeId, TrackedLink> links = new TreeMap<>();
  private final ExampleBuffer examples = new ExampleBuffer();
  private final ForecastErrors errors = new ForecastErrors();
  private final LongSupplier epochMillis;
  private final Meshspan meshspan;
  private InUse current = InUse.NOTHING;
  private boolean isModelEnabled = true;
  private long spansAgainAt;

  /** A link, and its forecasts whose time has not come. */
  private record TrackedLink(LinkHistory history, Deque<Forecast> open) {}

  private record Forecast(long whenMillis, LinkState state, double millis) {}

  private record InUse(LinearModel model, String version) {
    private static final InUse NOTHING =
        new InUse(LinearModel.untrained(LinkHistory.INPUTS), "none");
  }

  /**
   * Starts without a model: the forecast is the moving average.
   *
   * @param day period after which delays repeat
   */
  public LinkForecast(
      Collection<NodeId> neighbours, Duration day, LongSupplier epochMillis, Meshspan meshspan) {
    neighbours.forEach(
        neighbour ->
            links.put(neighbour, new TrackedLink(new LinkHistory(day), new ArrayDeque<>())));
    this.epochMillis = epochMillis;
    this.meshspan = meshspan;
  }

  /**
   * Adds the round-trip time of a probe, and compares it with the forecasts for this moment.
   *
   * @param smoothed the link's quality, with this probe
   */
  public synchronized void addMeasurement(NodeId neighbour, double millis, LinkQuality smoothed) {
    TrackedLink link = links.get(neighbour);
    if (link == null) {
      return;
    }
    long now = epochMillis.getAsLong();
    while (!link.open().isEmpty() && link.open().getFirst().whenMillis() <= now) {
      Forecast forecast = link.open().removeFirst();
      if (now - forecast.whenMillis() <= MAX_DELAY_MILLIS) {
        examples.add(forecast.state().example(millis), now);
        errors.add(
            Math.abs(forecast.millis() - millis),
            Math.abs(forecast.state().averageMillis() - millis));
      }
    }
    link.history().add(now, millis, smoothed.rttMillis());
    long when = now + AHEAD.toMillis();
    link.history()
        .stateFor(when)
        .ifPresent(
            state ->
                link.open().addLast(new Forecast(when, state, state.forecast(inUse().model()))));
  }

  /** The links with their expected round-trip times. */
  public synchronized SortedMap<NodeId, LinkQuality> expected(Map<NodeId, LinkQuality> measured) {
    return expected(measured, (neighbour, state) -> state.forecast(inUse().model()));
  }

  /** As {@link #expected}, in spans below the current one, unless there were some recently. */
  public synchronized SortedMap<NodeId, LinkQuality> expectedInSpans(
      Map<NodeId, LinkQuality> measured) {
    long now = epochMillis.getAsLong();
    if (now < spansAgainAt) {
      return expected(measured);
    }
    spansAgainAt = now + SPANS_EVERY_MILLIS;
    return expected(measured, this::forecastInSpan);
  }

  private SortedMap<NodeId, LinkQuality> expected(
      Map<NodeId, LinkQuality> measured, ToDoubleBiFunction<NodeId, LinkState> forecast) {
    SortedMap<NodeId, LinkQuality> expected = new TreeMap<>(measured);
    expected.replaceAll(
        (neighbour, quality) ->
            state(neighbour)
                .map(state -> forecast.applyAsDouble(neighbour, state))
                .map(rtt -> new LinkQuality(rtt, quality.jitterMillis(), quality.loss()))
                .orElse(quality));
    return expected;
  }

  private double forecastInSpan(NodeId neighbour, LinkState state) {
    return meshspan
        .ml()
        .modelInference(MODEL)
        .modelVersion(inUse().version())
        .attribute(NEIGHBOUR, neighbour.toString())
        .call(
            span -> {
              double millis = state.forecast(inUse().model());
              span.inputSize(state.input().size()).outputScore(millis);
              return millis;
            });
  }

  private Optional<LinkState> state(NodeId neighbour) {
    TrackedLink link = links.get(neighbour);
    return link == null
        ? Optional.empty()
        : link.history().stateFor(epochMillis.getAsLong() + AHEAD.toMillis());
  }

  synchronized void setModel(LinearModel model, String version) {
    current = new InUse(model, version);
  }

  /** Returns to the moving average. */
  synchronized void clearModel() {
    current = InUse.NOTHING;
  }

  private InUse inUse() {
    return isModelEnabled ? current : InUse.NOTHING;
  }

  /**
   * Uses the current model, or the moving average in its place.
   *
   * @return whether that changed
   */
  public synchronized boolean enableModel(boolean isEnabled) {
    boolean changes = isModelEnabled != isEnabled;
    isModelEnabled = isEnabled;
    return changes;
  }

  /**
   * The loss of the current model on held-out examples, divided by that of the moving average:
   * below 1 the model is better. Empty without a model or enough examples.
   */
  public OptionalDouble relativeLoss() {
    InUse model;
    synchronized (this) {
      model = current;
    }
    List<TrainingExample> heldOut = examples.heldOut();
    if (model.equals(InUse.NOTHING) || heldOut.size() < LinkLearner.MIN_FOR_EVALUATION) {
      return OptionalDouble.empty();
    }
    ModelEvaluation evaluation = ModelEvaluation.of(model.model(), heldOut);
    return evaluation.baselineLoss() > 0
        ? OptionalDouble.of(evaluation.loss() / evaluation.baselineLoss())
        : OptionalDouble.empty();
  }

  ExampleBuffer examples() {
    return examples;
  }

  /** The errors of recent forecasts. */
  public ForecastError error() {
    return errors.mean();
  }
}
