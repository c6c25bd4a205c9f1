package io.meshspan.mesh.node;

import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.dao.GovernanceTask;
import io.meshspan.mesh.ledger.BlockHeader;
import io.meshspan.mesh.ledger.InvalidBlockException;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.LedgerBlock;
import io.meshspan.mesh.ledger.LedgerClient;
import io.meshspan.mesh.ledger.Transaction;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.transport.RequestResponse;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic tasks of the ledger: catching up, cutting blocks, submitting transactions,
 * governance and audits.
 */
final class LedgerTasks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerTasks.class);
  private static final Duration NEIGHBOUR_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CHECK_EVERY = Duration.ofMillis(250);
  private static final Duration BLOCK_AFTER = Duration.ofMillis(1_500);
  private static final Duration GOVERN_EVERY = Duration.ofSeconds(1);
  private static final Duration PROPOSE_EVERY = Duration.ofMinutes(1);
  private static final Duration REPORT_EVERY = Duration.ofSeconds(5);
  private static final Duration PROVE_EVERY = Duration.ofSeconds(10);
  private static final Duration AUDIT_EVERY = Duration.ofSeconds(20);
  private static final int AUDITED_BLOCKS = 8;

  private final NodeContext context;
  private final NodeLedger nodeLedger;
  private final NodeTracing tracing;
  private final Ledger ledger;
  private final LedgerClient client;
  private final RandomGenerator random = new SplittableRandom();
  private final BooleanSupplier isHeldBack;
  private final PeriodicTasks blockTasks = new PeriodicTasks(1);
  // These block on neighbours.
  private final PeriodicTasks otherTasks = new PeriodicTasks(2);

  /**
   * @param isHeldBack whether the node may not submit or vote now
   */
  LedgerTasks(
      NodeContext context,
      NodeLedger nodeLedger,
      RequestResponse requests,
      BooleanSupplier isHeldBack,
      NodeTracing tracing) {
    this.isHeldBack = isHeldBack;
    this.context = context;
    this.nodeLedger = nodeLedger;
    this.tracing = tracing;
    this.ledger = nodeLedger.ledger();
    this.client = new LedgerClient(ledger, requests::request, tracing.meshspan());
  }

  void begin(Duration betweenTransactions) {
    LedgerWorkload work = new LedgerWorkload(context, nodeLedger, tracing, random);
    otherTasks.every(CHECK_EVERY, "catching up", this::catchUp);
    blockTasks.every(CHECK_EVERY, "cutting blocks", this::cutBlock);
    blockTasks.every(REPORT_EVERY, "reporting the chain", this::reportStatus);
    otherTasks.atFixedRate(
        betweenTransactions, "submitting transactions", unlessHeldBack(work::submitOne));
    otherTasks.every(PROVE_EVERY, "checking a proof", this::prove);
    otherTasks.every(AUDIT_EVERY, "auditing a neighbour", this::audit);
    NodeLedger.Member member = nodeLedger.member();
    MemberPreference preference =
        new MemberPreference(() -> context.links().qualities().values(), member.dao()::parameters);
    GovernanceTask governance =
        new GovernanceTask(
            member.dao(),
            new FaultyVoter(preference, context.faults()),
            new GossipPoll(context.gossip()),
            tracing.meshspan(),
            Clock.systemUTC(),
            PROPOSE_EVERY);
    otherTasks.every(GOVERN_EVERY, "governing", unlessHeldBack(() -> govern(member, governance)));
  }

  private Runnable unlessHeldBack(Runnable task) {
    return () -> {
      if (!isHeldBack.getAsBoolean()) {
        task.run();
      }
    };
  }

  private boolean isLeader() {
    return context.settings().state().isLeader();
  }

  private void govern(NodeLedger.Member member, GovernanceTask governance) {
    if (isLeader()) {
      member.deployment().step();
      governance.leaderRound();
    } else {
      governance.round();
    }
  }

  /**
   * Fetches missing blocks from neighbours, then follows the log. Needed at the start, and if the
   * log no longer has them.
   */
  private void catchUp() {
    if (ledger.isFollowing()) {
      return;
    }
    Instant deadline = Instant.now().plus(NEIGHBOUR_TIMEOUT);
    try {
      while (context.transport().connected().isEmpty() && Instant.now().isBefore(deadline)) {
        Thread.sleep(CHECK_EVERY.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    for (NodeId neighbour : context.transport().connected()) {
      try {
        long taken = client.catchUp(neighbour);
        if (taken > 0) {
          LOG.info("got {} blocks from {}", taken, neighbour);
        }
      } catch (IOException e) {
        LOG.info("no blocks from {}: {}", neighbour, e.getMessage());
      } catch (InvalidBlockException e) {
        LOG.error("invalid block from {}: {}", neighbour, e.getMessage());
      }
    }
    if (ledger.follow()) {
      context.gossip().announce();
    }
  }

  /** Only the leader cuts blocks by time; the entry applies to all nodes. */
  private void cutBlock() {
    if (isLeader()) {
      ReplicatedSettings settings = context.settings();
      ledger
          .cutBlockAfter(BLOCK_AFTER, Instant.now())
          .ifPresent(
              entry -> {
                var unused = settings.append(entry.encode());
              });
    }
  }

  private void reportStatus() {
    if (ledger.isFollowing()) {
      BlockHeader tip = ledger.tip();
      tracing
          .meshspan()
          .ledger()
          .root()
          .ledgerStatus(tip.height())
          .blockHash(tip.hash().toString())
          .close();
    }
  }

  private Optional<NodeId> anyNeighbour() {
    Set<NodeId> connected = context.transport().connected();
    return connected.stream().skip(random.nextInt(Math.max(1, connected.size()))).findFirst();
  }

  /** Checks a neighbour's Merkle proof for a transaction of the latest block. */
  private void prove() {
    Optional<LedgerBlock> newest = ledger.block(ledger.tip().height());
    Optional<NodeId> neighbour = anyNeighbour();
    if (newest.isEmpty() || neighbour.isEmpty()) {
      return;
    }
    List<Transaction> transactions = newest.get().transactions();
    Transaction any = transactions.get(random.nextInt(transactions.size()));
    try {
      client
          .verifyInclusion(neighbour.get(), any)
          .filter(valid -> !valid)
          .ifPresent(forged -> LOG.error("invalid proof from {}", neighbour.get()));
    } catch (IOException e) {
      LOG.info("no proof from {}: {}", neighbour.get(), e.getMessage());
    }
  }

  /** Compares blocks with a neighbour, in a span that explains why they are fetched. */
  @SuppressWarnings("try") // javac wants the scope to be used
  private void audit() {
    Optional<NodeId> neighbour = anyNeighbour();
    if (neighbour.isEmpty() || ledger.tip().height() == 0) {
      return;
    }
    Span span = tracing.tracer().spanBuilder("ledger.audit").setParent(Context.root()).startSpan();
    try (Scope inside = span.makeCurrent()) {
      span.setAttribute("audit.blocks", client.audit(neighbour.get(), AUDITED_BLOCKS));
    } catch (IOException e) {
      span.setStatus(StatusCode.ERROR, "no answer").recordException(e);
    } catch (InvalidBlockException e) {
      span.setStatus(StatusCode.ERROR, "ledgers differ").recordException(e);
      LOG.error("the ledger of {} differs: {}", neighbour.get(), e.getMessage());
    } finally {
      span.end();
    }
  }

  @Override
  public void close() {
    blockTasks.close();
    otherTasks.close();
  }
}
