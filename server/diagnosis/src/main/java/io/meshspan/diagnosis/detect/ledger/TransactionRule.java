package io.meshspan.diagnosis.detect.ledger;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.RecentValues;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;

/**
 * Finds a client's transactions that get into no block, and says why. Each poll for a receipt names
 * the transaction that blocks it, so this also works with sampled spans.
 */
public final class TransactionRule implements Rule {
  private static final int MAX_CLIENTS = 10_000;
  private static final int MAX_ACCOUNTS = 10_000;
  private static final int MIN_RECEIPTS = 3;
  private static final int MIN_REJECTIONS = 3;

  /** The least wait that is reported if the spans show its cause. */
  private static final long MIN_WAIT = 4 * SECOND;

  /** Ten of Ethereum's slots. Missing a few blocks is normal. */
  private static final long MIN_UNEXPLAINED_WAIT = 2 * MINUTE;

  /** A client that offers more after each rejection has this long to reach the market fee. */
  private static final long MAX_BIDDING = MINUTE;

  /** Stands in for the usual wait until that is known. */
  private static final long ASSUMED_WAIT = 18 * SECOND;

  /** Clients poll as rarely as every 15 s, and may pause between transactions. */
  private static final long KEEP_FOR = MINUTE;

  private final Observations observations;
  private final BoundedMap<Key, History> clients;
  private final BoundedMap<AccountKey, LatestCommit> commits;

  private record AccountKey(MeshId mesh, String chain, String sender) {
    static AccountKey of(Span span, Node node) {
      return new AccountKey(
          node.mesh(),
          text(span, AttributeNames.LEDGER_CHAIN_ID),
          text(span, AttributeNames.LEDGER_TRANSACTION_SENDER));
    }
  }

  private static final class LatestCommit {
    double nonce;
    long at;
  }

  private record Key(MeshId mesh, Subject client, String chain) {}

  private static final class History {
    final RecentValues waits = new RecentValues(64);
    boolean isBlocked;
    int feeRejections;
    double rejectedFee;
    long firstRejectedAt;
    long unblockedAt;
    long usedAt;
  }

  /** The transaction that a pending one waits for, or else that one itself. */
  private record Blocker(String id, String nonce, double fee, String rejection) {
    static Blocker of(Span poll) {
      boolean isOwn = text(poll, AttributeNames.LEDGER_BLOCKER_NONCE).isEmpty();
      return isOwn
          ? own(poll)
          : new Blocker(
              text(poll, AttributeNames.LEDGER_BLOCKER_ID),
              text(poll, AttributeNames.LEDGER_BLOCKER_NONCE),
              Attributes.number(poll, AttributeNames.LEDGER_BLOCKER_FEE),
              text(poll, AttributeNames.LEDGER_BLOCKER_REJECTION));
    }

    static Blocker own(Span span) {
      String id = text(span, AttributeNames.LEDGER_TRANSACTION_ID);
      return new Blocker(
          id.isEmpty() ? "?" : id,
          text(span, AttributeNames.LEDGER_TRANSACTION_NONCE),
          Attributes.number(span, AttributeNames.LEDGER_TRANSACTION_FEE),
          "");
    }

    String name() {
      return nonce.isEmpty() ? id : id + " (nonce " + nonce + ")";
    }
  }

  private record Cause(String kind, Confidence confidence, Statement statement) {}

  public TransactionRule(Nodes nodes, Reporter reporter, Runnable onActiveDropped) {
    List<String> kinds =
        List.of(KindNames.LOW_FEE, KindNames.NONCE_GAP, KindNames.STUCK_TRANSACTION);
    observations = new Observations(kinds, nodes, reporter, any -> false);
    commits = new BoundedMap<>(MAX_ACCOUNTS, commit -> commit.at, reporter::countDropped);
    this.clients =
        new BoundedMap<Key, History>(MAX_CLIENTS, history -> history.usedAt, onActiveDropped)
            .sparing(history -> history.isBlocked || history.feeRejections > 0);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.LEDGER_TRANSACTION_SUBMIT, this::onSubmission);
    spans.add(SpanNames.LEDGER_RECEIPT_POLL, this::onPoll);
  }

  @Override
  public void evaluate(long now) {
    observations.verify(now);
  }

  /** A client that raises its fee after a rejection fires no alert. */
  private void onSubmission(Span span, Node node, long now) {
    History history = historyOf(span, node, now);
    String rejection = text(span, AttributeNames.LEDGER_TRANSACTION_REJECTION);
    boolean isTooLow = rejection.equals(EnumValues.LEDGER_TRANSACTION_REJECTION_FEE_TOO_LOW);
    if (isTooLow || (rejection.isEmpty() && span.status().code() != Status.Code.ERROR)) {
      observe(span, node, Double::isNaN, isTooLow ? Outcome.FAULTY : Outcome.HEALTHY, now);
    }
    if (!isTooLow) {
      history.feeRejections = 0;
      return;
    }
    if (history.feeRejections++ == 0) {
      history.firstRejectedAt = span.startEpochNanos();
    }
    double fee = Attributes.number(span, AttributeNames.LEDGER_TRANSACTION_FEE);
    long time = span.endEpochNanos() - history.firstRejectedAt;
    boolean isBidding = fee > history.rejectedFee && time < MAX_BIDDING;
    history.rejectedFee = fee;
    if (history.feeRejections >= MIN_REJECTIONS && time >= MIN_WAIT) {
      Confidence confidence = isBidding ? Confidence.POSSIBLE : Confidence.CERTAIN;
      Cause cause = new Cause(KindNames.LOW_FEE, confidence, Sentence.FEE_REJECTED.with(node));
      report(cause, history.firstRejectedAt, span, node, now);
    }
  }

  private void onPoll(Span span, Node node, long now) {
    History history = historyOf(span, node, now);
    long age =
        Times.bounded(
            (long) (Attributes.number(span, AttributeNames.LEDGER_TRANSACTION_AGE) * SECOND));
    switch (text(span, AttributeNames.LEDGER_TRANSACTION_OUTCOME)) {
      case EnumValues.LEDGER_TRANSACTION_OUTCOME_COMMITTED,
          EnumValues.LEDGER_TRANSACTION_OUTCOME_REVERTED -> {
        rememberCommit(span, node, age, now);
        onReceipt(span, node, history, age, now);
      }
      case EnumValues.LEDGER_TRANSACTION_OUTCOME_PENDING -> {
        double nonce = blockingNonceOf(span);
        if (isNonceCommitted(span, node, age)) {
          observe(span, node, awaited -> awaited <= nonce, Outcome.RECOVERED, now);
        } else if (age > MIN_WAIT && span.endEpochNanos() > history.unblockedAt) {
          observe(span, node, awaited -> awaited == nonce, Outcome.FAULTY, now);
          causeOf(span, node, history, age)
              .ifPresent(cause -> report(cause, span.startEpochNanos() - age, span, node, now));
        }
      }
      default -> {}
    }
  }

  private void rememberCommit(Span poll, Node node, long age, long now) {
    AccountKey account = AccountKey.of(poll, node);
    double nonce = Attributes.number(poll, AttributeNames.LEDGER_TRANSACTION_NONCE);
    if (!account.sender().isEmpty() && nonce >= 0 && !isNonceCommitted(poll, node, age)) {
      LatestCommit commit = commits.getOrAdd(account, any -> new LatestCommit(), now);
      commit.nonce = nonce;
      commit.at = poll.endEpochNanos();
    }
  }

  /**
   * Whether this nonce or a later one got into a block since the transaction was sent. Its client
   * may not know that, for example if another process raised the fee.
   */
  private boolean isNonceCommitted(Span poll, Node node, long age) {
    LatestCommit commit = commits.get(AccountKey.of(poll, node));
    return commit != null
        && commit.nonce >= Attributes.number(poll, AttributeNames.LEDGER_TRANSACTION_NONCE)
        && commit.at > poll.startEpochNanos() - age;
  }

  private void onReceipt(Span span, Node node, History history, long age, long now) {
    double nonce = blockingNonceOf(span);
    if (observe(span, node, awaited -> !(nonce < awaited), Outcome.RECOVERED, now)) {
      history.isBlocked = false;
      history.unblockedAt = span.endEpochNanos();
    }
    if (span.startEpochNanos() - age >= history.unblockedAt) { // a blocked one is not usual
      history.waits.add(age);
    }
  }

  private static Optional<Cause> causeOf(Span poll, Node node, History history, long age) {
    long usual = history.waits.size() < MIN_RECEIPTS ? ASSUMED_WAIT : history.waits.quantile(0.5);
    if (age <= 3 * usual) {
      return Optional.empty();
    }
    Blocker blocker = Blocker.of(poll);
    if (!blocker.rejection().isEmpty()) {
      Statement gap =
          Sentence.NONCE_REJECTED.with(
              node,
              blocker.nonce(),
              blocker.id().isEmpty() ? "?" : blocker.id(),
              blocker.rejection().replace('_', ' '));
      return Optional.of(new Cause(KindNames.NONCE_GAP, Confidence.VERY_LIKELY, gap));
    }
    if (blocker.id().isEmpty()) {
      return Optional.of(
          new Cause(
              KindNames.NONCE_GAP,
              Confidence.LIKELY,
              Sentence.NONCE_MISSING.with(node, blocker.nonce())));
    }
    boolean isLong = age > Math.max(MIN_UNEXPLAINED_WAIT, 10 * usual);
    double market = Attributes.number(poll, AttributeNames.LEDGER_MARKET_FEE);
    for (Blocker each : List.of(blocker, Blocker.own(poll))) {
      if (each.fee() < (isLong ? market : market / 2)) { // fees vary from block to block
        Statement cheap =
            Sentence.LOW_FEE.with(node, each.name(), (long) each.fee(), (long) market);
        return Optional.of(new Cause(KindNames.LOW_FEE, Confidence.VERY_LIKELY, cheap));
      }
    }
    Statement stuck = Sentence.STUCK_TRANSACTION.with(node, blocker.name(), Duration.ofNanos(age));
    return isLong
        ? Optional.of(new Cause(KindNames.STUCK_TRANSACTION, Confidence.VERY_LIKELY, stuck))
        : Optional.empty();
  }

  private void report(Cause cause, long since, Span span, Node node, long now) {
    historyOf(span, node, now).isBlocked = true;
    boolean isPoll = span.name().equals(SpanNames.LEDGER_RECEIPT_POLL);
    String nonce = Double.toString(isPoll ? blockingNonceOf(span) : Double.NaN);
    observations.report(
        new Detection(
            node.findingKey(cause.kind()),
            cause.confidence(),
            since,
            span.endEpochNanos(),
            cause.statement(),
            List.of(SpanRef.of(span, node.name())),
            List.of(new Criterion(node.name(), accountOf(span), nonce, false))),
        KEEP_FOR,
        now);
  }

  /** A finding ends once its nonce of the account, or a later one, is in a block. */
  private boolean observe(
      Span span, Node node, DoublePredicate isNonce, Outcome outcome, long now) {
    Predicate<Criterion> isAbout =
        it -> it.name().equals(accountOf(span)) && isNonce.test(Double.parseDouble(it.value()));
    return observations.add(node, isAbout, outcome, span.endEpochNanos(), now);
  }

  private static String accountOf(Span span) {
    return text(span, AttributeNames.LEDGER_TRANSACTION_SENDER)
        + "@"
        + text(span, AttributeNames.LEDGER_CHAIN_ID);
  }

  private static double blockingNonceOf(Span span) {
    double blocker = Attributes.number(span, AttributeNames.LEDGER_BLOCKER_NONCE);
    return Double.isNaN(blocker)
        ? Attributes.number(span, AttributeNames.LEDGER_TRANSACTION_NONCE)
        : blocker;
  }

  private History historyOf(Span span, Node node, long now) {
    Key key = new Key(node.mesh(), node.subject(), text(span, AttributeNames.LEDGER_CHAIN_ID));
    History history = clients.getOrAdd(key, any -> new History(), now);
    history.usedAt = now;
    return history;
  }

  private static String text(Span span, String key) {
    return ContractCalls.shortened(Attributes.text(span, key));
  }
}
