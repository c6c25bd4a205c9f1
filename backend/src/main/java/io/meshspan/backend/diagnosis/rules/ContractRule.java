package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.SpanId;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds calls of a contract that revert unusually often, or get far too little gas. Every node
 * executes a transaction, and a node that catches up does so again; it counts once. Its sender is
 * the node that started its trace.
 */
final class ContractRule implements Rule {
  static final String SPAN = "contract.call";

  private static final int MAX_PENDING = 4_096;
  private static final int MAX_FUNCTIONS = 500;
  private static final long WINDOW = 30 * SECOND;

  /** The sender's span ends once it has the receipt. */
  private static final long ROOT_TIMEOUT = 15 * SECOND;

  private final FindingLog log;
  private final RecentSpans recent;
  private final List<Call> pending = new ArrayList<>();
  private final Set<Transaction> seen = new LinkedHashSet<>();
  private final Map<String, History> functions = new HashMap<>();

  private record Transaction(TraceId trace, String function) {}

  private record Call(
      Transaction transaction,
      long parent,
      long at,
      String outcome,
      double gasUsed,
      double gasLimit,
      String error) {
    boolean isReverted() {
      return outcome.equals("reverted");
    }
  }

  /** The calls of a function. */
  private static final class History {
    final Samples usualReverts = new Samples(256);
    final Samples gasUsed = new Samples(64);
    final Samples sufficientLimits = new Samples(64);

    /** The calls of each sender since its last one that did not revert. */
    final Map<Node, Streak> senders = new HashMap<>();
  }

  private record Streak(int reverts, long since, long lastAt) {}

  ContractRule(FindingLog log, RecentSpans recent) {
    this.log = log;
    this.recent = recent;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SPAN, this::onCall);
    spans.add(
        "dao.proposal_execute",
        (span, node, now) -> {
          if (Attributes.text(span, "dao.proposal.outcome").equals("executed")) {
            log.changed(
                new Change(
                    span.endEpochNanos(), Report.MESH, "A proposal was executed.", span.traceId()));
          }
        });
  }

  private void onCall(Span span, Node node, long now) {
    Transaction transaction =
        new Transaction(span.traceId(), Attributes.text(span, "contract.function"));
    if (pending.size() >= MAX_PENDING
        || transaction.function().length() > 200
        || !seen.add(transaction)) {
      return;
    }
    if (seen.size() > MAX_PENDING) {
      seen.remove(seen.iterator().next());
    }
    String outcome = Attributes.text(span, "contract.call.outcome");
    String error = span.status().message();
    long parent = span.parent().map(SpanId::bits).orElse(0L);
    pending.add(
        new Call(
            transaction,
            parent,
            now,
            outcome,
            Attributes.number(span, "contract.gas.used"),
            Attributes.number(span, "contract.gas.limit"),
            error.length() > 200 ? error.substring(0, 200) : error));
  }

  @Override
  public void evaluate(long now) {
    pending.removeIf(call -> judge(call, now) || now - call.at() > ROOT_TIMEOUT);
  }

  /** Returns false while the sender is unknown. */
  private boolean judge(Call call, long now) {
    int root = recent.find(RecentSpans.rootOf(call.transaction().trace()));
    if (root == RecentSpans.MISSING) {
      return false;
    }
    int parent = recent.find(call.parent());
    boolean isNested = parent != RecentSpans.MISSING && recent.tag(parent) == SPAN.hashCode();
    String function = call.transaction().function();
    if (isNested
        || call.at() - recent.arrival(root) > WINDOW
        || (functions.size() >= MAX_FUNCTIONS && !functions.containsKey(function))) {
      return true;
    }
    History history = functions.computeIfAbsent(function, any -> new History());
    Node sender = recent.node(root);
    if (call.isReverted()) {
      reverted(call, sender, history, now);
      return true;
    }
    Streak ended = history.senders.put(sender, new Streak(0, now, now));
    if (ended != null && ended.reverts() > 0) {
      boolean wasReported = log.isOpen("revert", List.of(sender.name));
      log.end("revert", List.of(sender.name), now);
      // Reverts that recur become usual, but a sender that was rejected throughout does not count.
      if (ended.reverts() == 1 || !wasReported) {
        IntStream.range(0, Math.min(ended.reverts(), 8))
            .forEach(any -> history.usualReverts.add(1));
      }
    }
    history.usualReverts.add(0);
    if (call.outcome().equals("success") && call.gasUsed() >= 0) {
      history.gasUsed.add((long) call.gasUsed());
      if (call.gasLimit() >= 0) {
        history.sufficientLimits.add((long) call.gasLimit());
      }
    } else if (call.outcome().equals("out_of_gas")) {
      outOfGas(call, sender, history, now);
    }
    return true;
  }

  private void reverted(Call call, Node sender, History history, long now) {
    history
        .senders
        .entrySet()
        .removeIf(each -> each.getKey().isRetired || now - each.getValue().lastAt() > 2 * WINDOW);
    Streak before = history.senders.get(sender);
    Streak streak =
        before == null || before.reverts() == 0
            ? new Streak(1, call.at(), now)
            : new Streak(before.reverts() + 1, before.since(), now);
    history.senders.put(sender, streak);
    int inARow = Math.min(streak.reverts(), 64);
    if (history.usualReverts.size() < 10 || history.usualReverts.chanceOf(inARow, inARow) > 0.01) {
      return;
    }
    List<Node> rejected =
        history.senders.entrySet().stream()
            .filter(each -> each.getValue().reverts() > 0)
            .map(Map.Entry::getKey)
            .toList();
    boolean isEveryone = rejected.size() > 2 && 2 * rejected.size() > history.senders.size();
    String function = nameOf(call);
    String sentence =
        "The contract rejects %s from %s%s."
            .formatted(
                function,
                isEveryone ? Node.names(rejected) : sender.name,
                call.error().isEmpty() ? "" : ": " + call.error());
    log.report(
        new Report(
            "revert",
            List.of(isEveryone ? function : sender.name),
            streak.since(),
            streak.reverts() > 1 || isEveryone ? Confidence.VERY_LIKELY : Confidence.LIKELY,
            sentence,
            List.of(call.transaction().trace())),
        now);
  }

  /** A call whose cost has outgrown a limit that used to suffice is not reported. */
  private void outOfGas(Call call, Node sender, History history, long now) {
    long usual = history.gasUsed.quantile(0.5);
    if (history.gasUsed.size() >= 3
        && call.gasLimit() < 0.75 * usual
        && (history.sufficientLimits.size() == 0
            || call.gasLimit() < history.sufficientLimits.quantile(0))) {
      String sentence =
          String.format(
              Locale.ROOT,
              "%s gives %s %,.0f gas; it usually takes %,d.",
              sender.name,
              nameOf(call),
              call.gasLimit(),
              usual);
      log.report(
          new Report(
              "out-of-gas",
              List.of(sender.name),
              call.at(),
              Confidence.VERY_LIKELY,
              sentence,
              List.of(call.transaction().trace())),
          now);
    }
  }

  private static String nameOf(Call call) {
    return call.transaction().function().replaceFirst("\\(.*", "") + "()";
  }
}
