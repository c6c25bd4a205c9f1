package io.meshspan.diagnosis.detect.ledger;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.contact.RecentSpans;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.CappedMap;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Passes each outermost contract call to the rule once, with its sender: the node that started its
 * trace, else its account. Deduplication is needed because every node executes a transaction, and
 * again when it catches up. A client records each of its calls once, so these are passed on at
 * once.
 */
public final class ContractCalls implements Rule {
  private static final String SPAN = SpanNames.CONTRACT_CALL;
  private static final int MAX_PENDING = 4_096;
  private static final int MAX_TEXT = 200;
  private static final int SEEN_BITS = 14;

  /** A call that arrives this long after its root span is a re-execution. */
  private static final long MAX_DELAY = 30 * SECOND;

  /** The sender's span ends once it has the receipt. */
  private static final long ROOT_TIMEOUT = 15 * SECOND;

  private final ContractRule rule;
  private final Reporter reporter;
  private final RecentSpans recent;
  private int evaluations;
  private final List<Call> pending = new ArrayList<>();

  /** Hashes of recent calls. After a collision, a call may count twice. */
  private final long[] seen = new long[1 << SEEN_BITS];

  /** Commits that are replayed, or that lack the trace of their sender, by span id. */
  private final Map<Long, Commit> commits = CappedMap.fifo(MAX_PENDING);

  /** {@code id} is the hash code of the transaction's id. */
  private record Commit(int id, String account, boolean isReplayed) {}

  record Call(
      Node node,
      SpanRef span,
      long end,
      String contract,
      String function,
      long parent,
      long at,
      String outcome,
      double gasUsed,
      double gasLimit,
      String error,
      String mode) {
    MeshId mesh() {
      return node.mesh();
    }

    boolean isOfClient() {
      return !mode.isEmpty();
    }

    boolean isEstimate() {
      return mode.equals(EnumValues.CONTRACT_CALL_MODE_ESTIMATE);
    }

    boolean isReverted() {
      return outcome.equals(EnumValues.CONTRACT_CALL_OUTCOME_REVERTED);
    }

    /** Returns a hash of the error and its arguments; never 0. */
    int errorCode() {
      return error.hashCode() | 1;
    }
  }

  public ContractCalls(RecentSpans recent, ContractRule rule, Reporter reporter) {
    this.reporter = reporter;
    this.recent = recent;
    this.rule = rule;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SPAN, this::onCall);
    spans.add(SpanNames.LEDGER_TRANSACTION_COMMIT, this::onCommit);
  }

  static String shortened(String text) {
    return Texts.shortened(text, MAX_TEXT);
  }

  private void onCommit(Span span, Node node, long now) {
    boolean isReplayed =
        Attributes.text(span, AttributeNames.LEDGER_TRANSACTION_REPLAYED).equals("true");
    if (isReplayed || span.parent().isEmpty()) {
      commits.put(
          SpanKeys.of(span),
          new Commit(
              Attributes.text(span, AttributeNames.LEDGER_TRANSACTION_ID).hashCode(),
              shortened(Attributes.text(span, AttributeNames.LEDGER_TRANSACTION_SENDER)),
              isReplayed));
    }
  }

  /**
   * Returns true the first time that it sees a call. {@code id} identifies the trace or the
   * transaction.
   */
  private boolean isFirst(long id, String function) {
    long hash = (id ^ (long) function.hashCode() << 32) * 0x9E3779B97F4A7C15L;
    int slot = (int) (hash >>> (Long.SIZE - SEEN_BITS));
    boolean isFirst = seen[slot] != hash;
    seen[slot] = hash;
    return isFirst;
  }

  private void onCall(Span span, Node node, long now) {
    String function = shortened(Attributes.text(span, AttributeNames.CONTRACT_FUNCTION));
    String mode = Attributes.text(span, AttributeNames.CONTRACT_CALL_MODE);
    if (!mode.isEmpty()) {
      if (isExecution(mode, Attributes.text(span, AttributeNames.CONTRACT_CALL_OUTCOME))) {
        rule.add(callOf(span, node, function, mode, now), node.subject(), node, now);
      }
    } else if (reporter.admits(pending.size(), MAX_PENDING)
        && isFirst(RecentSpans.rootOf(span.traceId()), function)) {
      pending.add(callOf(span, node, function, mode, now));
    }
  }

  /** A failed estimate stands for the transaction that it prevents. Reads revert routinely. */
  private static boolean isExecution(String mode, String outcome) {
    return switch (outcome) {
      case EnumValues.CONTRACT_CALL_OUTCOME_SUCCESS, EnumValues.CONTRACT_CALL_OUTCOME_REVERTED ->
          !mode.equals(EnumValues.CONTRACT_CALL_MODE_READ);
      case EnumValues.CONTRACT_CALL_OUTCOME_OUT_OF_GAS ->
          mode.equals(EnumValues.CONTRACT_CALL_MODE_TRANSACTION);
      default -> false;
    };
  }

  private static Call callOf(Span span, Node node, String function, String mode, long now) {
    String message = span.status().message();
    return new Call(
        node,
        SpanRef.of(span, node.name()),
        span.endEpochNanos(),
        shortened(Attributes.text(span, AttributeNames.CONTRACT_ADDRESS)),
        function,
        SpanKeys.ofParent(span),
        now,
        Attributes.text(span, AttributeNames.CONTRACT_CALL_OUTCOME),
        Attributes.number(span, AttributeNames.CONTRACT_GAS_USED),
        Attributes.number(span, AttributeNames.CONTRACT_GAS_LIMIT),
        shortened(
            message.isEmpty() ? Attributes.text(span, AttributeNames.CONTRACT_ERROR) : message),
        mode);
  }

  @Override
  public void evaluate(long now) {
    // Calls that have waited for over a second are retried less often.
    boolean triesAll = ++evaluations % 4 == 0;
    pending.removeIf(
        call ->
            (triesAll || now - call.at() < SECOND)
                && (findSender(call, now) || now - call.at() > ROOT_TIMEOUT));
  }

  /** Returns false while the sender is unknown. */
  private boolean findSender(Call call, long now) {
    Commit commit = commits.get(call.parent());
    if (commit != null) {
      if (!commit.isReplayed()
          && !commit.account().isEmpty()
          && isFirst(commit.id(), call.function())) {
        rule.add(call, new Subject.OfAccount(commit.account()), call.node(), now);
      }
      return true;
    }
    int root = recent.find(RecentSpans.rootOf(call.span().trace()));
    if (root == RecentSpans.MISSING) {
      return false;
    }
    int parent = recent.find(call.parent());
    boolean isNested = parent != RecentSpans.MISSING && recent.tag(parent) == SPAN.hashCode();
    if (!isNested && recent.age(root, call.at()) <= MAX_DELAY) {
      rule.add(call, recent.node(root).subject(), recent.node(root), now);
    }
    return true;
  }
}
