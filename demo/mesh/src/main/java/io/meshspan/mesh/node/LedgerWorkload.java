package io.meshspan.mesh.node;

import io.meshspan.mesh.ledger.Receipt;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.trace.StatusCode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The transactions that a node submits: reports about its links, payments to neighbours, and now
 * and then {@code settle}, whose cost grows with the reports until it runs out of gas. The
 * autonomic loop handles that, and rejected reports. Each submission is a {@code ledger.submit}
 * span of the plain OpenTelemetry API.
 */
final class LedgerWorkload {
  /** A few seconds' worth at the highest rate. */
  private static final int MAX_PENDING = 64;

  /** Above any limit of the contract. */
  private static final double FALSE_RTT_MILLIS = 10_000;

  private final NodeContext context;
  private final NodeLedger nodeLedger;
  private final NodeTracing tracing;
  private final RandomGenerator random;
  private final Semaphore permits = new Semaphore(MAX_PENDING);

  LedgerWorkload(
      NodeContext context, NodeLedger nodeLedger, NodeTracing tracing, RandomGenerator random) {
    this.context = context;
    this.nodeLedger = nodeLedger;
    this.tracing = tracing;
    this.random = random;
  }

  /** Submits a random transaction, unless too many are pending. */
  void submitOne() {
    List<Map.Entry<NodeId, LinkQuality>> links =
        List.copyOf(context.links().qualities().entrySet());
    if (links.isEmpty() || !nodeLedger.member().dao().isDeployed() || !permits.tryAcquire()) {
      return;
    }
    Map.Entry<NodeId, LinkQuality> link = links.get(random.nextInt(links.size()));
    CompletableFuture<?> submitted = submit(nodeLedger.member(), link.getKey(), link.getValue());
    var unused = submitted.whenComplete((receipt, failure) -> permits.release());
  }

  private CompletableFuture<?> submit(
      NodeLedger.Member member, NodeId neighbour, LinkQuality quality) {
    MeshLink link = MeshLink.between(context.self(), neighbour);
    LinkReportContract reports = member.reports();
    if (context.faults().hits(NodeFault.REVERT)) {
      return traced("report", () -> reports.report(link, falsified(quality)));
    }
    int choice = random.nextInt(6);
    boolean isHeld = reports.isHeld(link);
    if (isHeld) {
      reports.update(link, quality);
    }
    if (choice == 0 || isHeld) {
      return traced(
          "payment", () -> member.wallet().pay(NodeLedger.addressOf(neighbour), owedTo(neighbour)));
    }
    if (choice == 1) {
      return traced(LinkReportContract.SETTLE, reports::settle);
    }
    return traced("report", () -> reports.report(link, quality));
  }

  private static LinkQuality falsified(LinkQuality quality) {
    return new LinkQuality(FALSE_RTT_MILLIS, quality.jitterMillis(), quality.loss());
  }

  /** One wei per message sent and number of the neighbour. */
  private BigInteger owedTo(NodeId neighbour) {
    return BigInteger.valueOf(1 + context.forwarder().counts().sent() * neighbour.number());
  }

  /** Traces a submission until its receipt. */
  private CompletableFuture<Receipt> traced(
      String what, Supplier<CompletableFuture<Receipt>> submission) {
    return tracing.trace(
        tracing.tracer().spanBuilder("ledger.submit").setAttribute("ledger.submit.what", what),
        submission,
        (span, receipt) -> {
          if (!receipt.isCommitted()) {
            span.setStatus(StatusCode.ERROR, receipt.reason());
          }
        });
  }
}
