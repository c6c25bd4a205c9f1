package io.meshspan.mesh.federation;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Federated learning on one node: a client, and the aggregator of the rounds that it starts.
 *
 * <pre>{@code
 * try (Federation federation = new Federation(self, learner, sender, storage, timing, openTelemetry, meshspan)) {
 *   federation.onMessage(from, body);     // for each message of MESSAGE_TYPE
 *   federation.beginRound(clients);       // on the node that aggregates
 * }
 * }</pre>
 *
 * <p>Thread-safe. No method blocks; rounds run on their own threads.
 */
public final class Federation implements AutoCloseable {
  public static final String MESSAGE_TYPE = "federation";

  private static final Logger LOG = LoggerFactory.getLogger(Federation.class);

  private final NodeId self;
  private final BiPredicate<NodeId, String> sender;
  private final Timing timing;
  private final Tracer tracer;
  private final CurrentModel current;
  private final PendingRequests requests;
  private final Aggregator aggregator;
  private final Client client;
  // The client blocks on answers and on training; the aggregator must not wait for that.
  private final ScheduledThreadPoolExecutor clientThread = thread("federation-client");
  private final ScheduledThreadPoolExecutor aggregatorThread = thread("federation-aggregator");
  private final AtomicLong invitations = new AtomicLong();

  /**
   * Time limits.
   *
   * @param answer how long a client waits for an answer
   * @param round how long the aggregator waits for updates
   */
  public record Timing(Duration answer, Duration round) {
    /** For messages that take tenths of a second. */
    public static final Timing USUAL = new Timing(Duration.ofSeconds(2), Duration.ofSeconds(4));
  }

  /**
   * Continues with the stored model, if there is one.
   *
   * @param sender sends a message of {@link #MESSAGE_TYPE} without blocking; returns whether it is
   *     on its way
   */
  public Federation(
      NodeId self,
      Learner learner,
      BiPredicate<NodeId, String> sender,
      ModelStorage storage,
      Timing timing,
      OpenTelemetry openTelemetry,
      Meshspan meshspan) {
    this.self = self;
    this.sender = sender;
    this.timing = timing;
    this.tracer = openTelemetry.getTracer("io.meshspan.mesh");
    int size = learner.initialWeights().size();
    GlobalModel first =
        storage
            .read()
            .filter(stored -> stored.weights().size() == size)
            .orElseGet(() -> new GlobalModel(0, learner.initialWeights()));
    this.current = new CurrentModel(first, storage::write);
    this.requests = new PendingRequests(this::send, timing.answer());
    this.aggregator = new Aggregator(current, learner, meshspan);
    this.client = new Client(self, current, learner, requests, meshspan);
  }

  private static ScheduledThreadPoolExecutor thread(String name) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(task, name);
              thread.setDaemon(true);
              return thread;
            });
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }

  /**
   * Starts a round with this node as the aggregator. The invitation is the root span of the round.
   *
   * @param clients the nodes to invite; includes this node if it is to learn
   */
  public void beginRound(Set<NodeId> clients) {
    Span invitation = tracer.spanBuilder("federation.invite").setParent(Context.root()).startSpan();
    TrainingRound round = aggregator.begin(clients, TraceContext.of(invitation));
    invitation.setAttribute("fl.round", round.number());
    var unused =
        aggregatorThread.schedule(
            () -> runSafely(() -> aggregator.merge(round)),
            timing.round().toMillis(),
            TimeUnit.MILLISECONDS);
    FederationMessage.Invitation message = new FederationMessage.Invitation(round.number());
    Context.root().with(invitation).wrap(() -> clients.forEach(node -> send(node, message))).run();
    invitation.end();
  }

  private boolean send(NodeId node, FederationMessage message) {
    if (node.equals(self)) {
      onMessage(self, message);
      return true;
    }
    return sender.test(node, message.text());
  }

  /** Handles a message of {@link #MESSAGE_TYPE}; malformed ones are logged and dropped. */
  public void onMessage(NodeId from, String body) {
    FederationMessage message;
    try {
      message = FederationMessage.parse(body);
    } catch (IllegalArgumentException e) {
      LOG.warn("malformed message from {}: {}", from, e.getMessage());
      return;
    }
    onMessage(from, message);
  }

  private void onMessage(NodeId from, FederationMessage message) {
    if (message instanceof FederationMessage.Invitation invitation) {
      long number = invitations.incrementAndGet();
      execute(clientThread, () -> participate(from, invitation.round(), number));
    } else if (message instanceof FederationMessage.ModelRequest request) {
      send(from, aggregator.respond(from, request));
    } else if (message instanceof FederationMessage.Upload upload) {
      send(from, aggregator.respond(from, upload));
      aggregator
          .completeRound()
          .ifPresent(round -> execute(aggregatorThread, () -> aggregator.merge(round)));
    } else if (message instanceof FederationMessage.NewerModel newer) {
      if (newer.model().weights().size() == current.get().weights().size()) {
        current.offer(newer.model());
      }
    } else {
      requests.onAnswer(from, (FederationMessage.Answer) message);
    }
  }

  /** Skips all invitations but the latest, in case rounds start faster than this node trains. */
  private void participate(NodeId aggregator, long round, long invitation) {
    if (invitation == invitations.get()) {
      client.participate(aggregator, round);
    }
  }

  private static void execute(ScheduledThreadPoolExecutor thread, Runnable task) {
    try {
      thread.execute(Context.current().wrap(() -> runSafely(task)));
    } catch (RejectedExecutionException e) {
      LOG.debug("closed; no further tasks are started");
    }
  }

  private static void runSafely(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("federated learning: a task failed", e);
    }
  }

  public GlobalModel model() {
    return current.get();
  }

  @Override
  public void close() {
    clientThread.shutdownNow();
    aggregatorThread.shutdownNow();
  }
}
