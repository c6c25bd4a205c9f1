package io.meshspan.api;

import io.meshspan.api.annotation.TracedCall;
import io.meshspan.api.annotation.TracedMethods;
import io.meshspan.api.annotation.TracedProxy;
import io.meshspan.api.core.Rejection;
import io.meshspan.api.core.SpanFamily;
import io.meshspan.api.core.SpanStart;
import io.meshspan.api.core.Telemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.function.Function;

/**
 * Entry point for typed spans of all component families.
 *
 * <pre>{@code
 * Meshspan meshspan = Meshspan.global();                    // or Meshspan.of(openTelemetry)
 *
 * byte[] model = meshspan.fl().modelDownload(client, round)
 *     .call(span -> span.modelSize(bytes.length).result(bytes));
 *
 * try (var election = meshspan.raft().leaderElection(term, nodeId)) {
 *   election.votesReceived(3).outcome(ElectionOutcome.WON);
 * }
 * }</pre>
 *
 * <p>Works with any OpenTelemetry: an SDK, the Java agent, or none, in which case every call is a
 * no-op of about a nanosecond without allocation. Immutable and thread-safe: create one instance
 * and share it.
 */
public final class Meshspan extends Families {
  private static final Meshspan GLOBAL = new Meshspan(Telemetry.global());

  private final Telemetry telemetry;
  private final TracedMethods tracedMethods;

  private Meshspan(Telemetry telemetry) {
    super(telemetry);
    this.telemetry = telemetry;
    tracedMethods = new TracedMethods(this);
  }

  /** Creates an instance that uses this OpenTelemetry. */
  public static Meshspan of(OpenTelemetry openTelemetry) {
    return new Meshspan(Telemetry.of(openTelemetry));
  }

  /**
   * The instance that uses the process's global OpenTelemetry, whichever is set when a span starts.
   * It never sets one itself, and can be kept in a static field.
   */
  public static Meshspan global() {
    return GLOBAL;
  }

  /**
   * Returns a family that was generated from your own YAML file. Its class has the shortcut {@code
   * of(meshspan)}.
   *
   * @param constructor for example {@code PaxosSpans::new}
   */
  public <F extends SpanFamily<F>> F family(Function<SpanStart, F> constructor) {
    return constructor.apply(SpanStart.plain(telemetry));
  }

  /**
   * Wraps an object so that each call of a method with {@code @Traced}, on the interface or on the
   * object's class, is a span. Not needed with the agent or Spring, which instrument such methods.
   *
   * <p>Exceptions of the target are rethrown unchanged. If a method returns a {@code
   * CompletionStage}, the span ends with the stage. Calls within the target are not traced.
   *
   * @throws IllegalArgumentException if the type is not an interface, or if an annotation does not
   *     match the registry
   */
  public <T> T traced(Class<T> type, T target) {
    return TracedProxy.of(this, type, target);
  }

  /**
   * Starts the span of a call to a method with {@code @Traced}, for agents and frameworks that
   * instrument classes. Never throws; a method whose annotations do not match the registry is
   * logged once and not traced.
   *
   * <pre>{@code
   * TracedCall call = meshspan.begin(method, arguments);
   * try {
   *   Object result = proceed();
   *   call.end(result, null);
   *   return result;
   * } catch (Throwable e) {
   *   call.end(null, e);
   *   throw e;
   * }
   * }</pre>
   */
  public TracedCall begin(Method method, Object... arguments) {
    return tracedMethods.begin(method, arguments);
  }

  /** The number of values and calls that were corrected or ignored, by reason; empty if none. */
  public Map<Rejection, Long> rejections() {
    return telemetry.rejections();
  }
}
