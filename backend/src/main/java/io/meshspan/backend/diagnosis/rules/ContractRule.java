package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Finds a sender that a contract keeps rejecting, or that gives a call far too little gas. Single
 * reverts are usual. Every node executes a transaction, and a node that catches up does so again;
 * it counts once. Its sender is the node that started its trace, else its account.
 */
final class ContractRule implements Rule {
  static final String SPAN = "contract.call";

  private static final String REVERT = "revert";
  private static final int MAX_PENDING = 4_096;
  private static final int MAX_FUNCTIONS = 500;
  private static final int MAX_SENDERS = 1_000;
  private static final int MAX_TEXT = 200;
  private static final long WINDOW = 30 * SECOND;

  /** With many calls, a few reverts in a row are bound to happen. */
  private static final long MIN_STREAK = 2 * SECOND;

  /** The sender's span ends once it has the receipt. */
  private static final long ROOT_TIMEOUT = 15 * SECOND;

  private final FindingLog log;
  private final RecentSpans recent;
  private final List<Call> pending = new ArrayList<>();
  private final Set<Transaction> seen = new LinkedHashSet<>();

  /** Commits that are replayed, or that lack the trace of their sender, by span id. */
  private final Map<Long, Commit> commits = new LinkedHashMap<>();

  private final Map<String, History> functions = new HashMap<>();

  /** The id is that of the trace, or of the transaction. */
  private record Transaction(Object id, String function) {}

  private record Commit(String id, String account, boolean isReplayed) {}

  private record Call(
      TraceId trace,
      String function,
      long parent,
      long at,
      String outcome,
      double gasUsed,
      double gasLimit,
      String error) {
    /** Tells errors apart, with their arguments; never 0. */
    int errorCode() {
      return error.hashCode() | 1;
    }
  }

  /** The calls of a function. */
  private static final class History {
    /** The codes of their errors; 0 for none. */
    final Samples usualErrors = new Samples(256);

    final Samples gasUsed = new Samples(64);
    final Samples sufficientLimits = new Samples(64);
    final Map<String, Streak> senders = new HashMap<>();
  }

  /** The reverted calls of a sender since its last other one. */
  private static final class Streak {
    final List<Call> reverts = new ArrayList<>();
    long lastAt;

    /** The number of the last calls that have the same error. */
    int repeats;
  }

  ContractRule(FindingLog log, RecentSpans recent) {
    this.log = log;
    this.recent = recent;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SPAN, this::onCall);
    spans.add("ledger.transaction_commit", this::onCommit);
    spans.add(
        "dao.proposal_execute",
        (span, node, now) -> {
          if (Attributes.text(span, "dao.proposal.outcome").equals("executed")) {
            String change = shortened(Attributes.text(span, "dao.proposal.change"));
            String sentence =
                "A proposal was executed" + (change.isEmpty() ? "." : ": " + change + ".");
            log.changed(new Change(span.endEpochNanos(), Report.MESH, sentence, span.traceId()));
          }
        });
  }

  private static String shortened(String text) {
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
  }

  private void onCommit(Span span, Node node, long now) {
    boolean isReplayed = Attributes.text(span, "ledger.transaction.replayed").equals("true");
    if (isReplayed || span.parent().isEmpty()) {
      commits.put(
          span.spanId().bits(),
          new Commit(
              shortened(Attributes.text(span, "ledger.transaction.id")),
              shortened(Attributes.text(span, "ledger.transaction.sender")),
              isReplayed));
      if (commits.size() > MAX_PENDING) {
        commits.remove(commits.keySet().iterator().next());
      }
    }
  }

  private boolean isFirst(Transaction transaction) {
    if (seen.size() > MAX_PENDING) {
      seen.remove(seen.iterator().next());
    }
    return seen.add(transaction);
  }

  private void onCall(Span span, Node node, long now) {
    String function = shortened(Attributes.text(span, "contract.function"));
    if (pending.size() < MAX_PENDING && isFirst(new Transaction(span.traceId(), function))) {
      pending.add(
          new Call(
              span.traceId(),
              function,
              span.parent().isPresent() ? span.parent().get().bits() : 0,
              now,
              Attributes.text(span, "contract.call.outcome"),
              Attributes.number(span, "contract.gas.used"),
              Attributes.number(span, "contract.gas.limit"),
              shortened(span.status().message())));
    }
  }

  @Override
  public void evaluate(long now) {
    pending.removeIf(call -> findSender(call, now) || now - call.at() > ROOT_TIMEOUT);
  }

  /** Returns false while the sender is unknown. */
  private boolean findSender(Call call, long now) {
    Commit commit = commits.get(call.parent());
    if (commit != null) {
      if (!commit.isReplayed()
          && !commit.account().isEmpty()
          && isFirst(new Transaction(commit.id(), call.function()))) {
        judge(call, commit.account(), now);
      }
      return true;
    }
    int root = recent.find(RecentSpans.rootOf(call.trace()));
    if (root == RecentSpans.MISSING) {
      return false;
    }
    int parent = recent.find(call.parent());
    boolean isNested = parent != RecentSpans.MISSING && recent.tag(parent) == SPAN.hashCode();
    if (!isNested && call.at() - recent.arrival(root) <= WINDOW) {
      judge(call, recent.node(root).name, now);
    }
    return true;
  }

  private void judge(Call call, String sender, long now) {
    if (functions.size() >= MAX_FUNCTIONS && !functions.containsKey(call.function())) {
      return;
    }
    History history = functions.computeIfAbsent(call.function(), any -> new History());
    if (history.senders.size() >= MAX_SENDERS) {
      history.senders.clear();
    }
    Streak streak = history.senders.computeIfAbsent(sender, any -> new Streak());
    boolean isReverted = call.outcome().equals("reverted");
    if (!streak.reverts.isEmpty() && (!isReverted || now - streak.lastAt > 2 * WINDOW)) {
      // Reverts that recur become usual, unless they were a fault.
      if (!log.isOpen(REVERT, List.of(sender))) {
        streak.reverts.stream().limit(8).forEach(each -> history.usualErrors.add(each.errorCode()));
      }
      log.end(REVERT, List.of(sender), now);
      streak.reverts.clear();
    }
    streak.lastAt = now;
    if (isReverted) {
      reverted(call, sender, streak, history, now);
      return;
    }
    history.usualErrors.add(0);
    if (call.outcome().equals("success") && call.gasUsed() >= 0) {
      history.gasUsed.add((long) call.gasUsed());
      if (call.gasLimit() >= 0) {
        history.sufficientLimits.add((long) call.gasLimit());
      }
    } else if (call.outcome().equals("out_of_gas")) {
      outOfGas(call, sender, history, now);
    }
  }

  private void reverted(Call call, String sender, Streak streak, History history, long now) {
    List<Call> reverts = streak.reverts;
    boolean isRepeated =
        !reverts.isEmpty() && reverts.get(reverts.size() - 1).errorCode() == call.errorCode();
    streak.repeats = isRepeated ? Math.min(streak.repeats + 1, 64) : 1;
    reverts.add(call);
    if (reverts.size() > 64) {
      reverts.remove(1);
    }
    long since = reverts.get(0).at();
    if (call.at() - since < MIN_STREAK) {
      return;
    }
    history.senders.values().removeIf(each -> now - each.lastAt > 2 * WINDOW);
    List<String> rejected =
        history.senders.entrySet().stream()
            .filter(each -> each.getValue().reverts.size() > 1)
            .map(Map.Entry::getKey)
            .toList();
    boolean isEveryone = rejected.size() > 2 && 2 * rejected.size() > history.senders.size();
    String function = nameOf(call);
    List<String> subjects = List.of(isEveryone ? function : sender);
    int inARow = isEveryone ? Math.min(2 * rejected.size(), 64) : reverts.size();
    Samples usual = history.usualErrors;
    boolean isUnusual =
        (streak.repeats > 1
                && usual.chanceOf(
                        error -> error == call.errorCode(), streak.repeats, streak.repeats)
                    < 0.01)
            || (inARow > 3 && usual.chanceOf(error -> error != 0, inARow, inARow) < 1e-4);
    if (isUnusual || log.isOpen(REVERT, subjects)) {
      String sentence =
          "The contract rejects %s from %s%s."
              .formatted(
                  function,
                  isEveryone ? Node.listed(rejected) : sender,
                  call.error().isEmpty() ? "" : ": " + call.error());
      log.report(
          new Report(
              REVERT,
              subjects,
              since,
              Confidence.VERY_LIKELY,
              sentence,
              reverts.stream().map(Call::trace).toList()),
          now);
    }
  }

  /** A call whose cost has outgrown a limit that used to suffice is not reported. */
  private void outOfGas(Call call, String sender, History history, long now) {
    long usual = history.gasUsed.quantile(0.5);
    if (history.gasUsed.size() >= 3
        && call.gasLimit() < 0.75 * usual
        && (history.sufficientLimits.size() == 0
            || call.gasLimit() < history.sufficientLimits.quantile(0))) {
      String sentence =
          String.format(
              Locale.ROOT,
              "%s gives %s %,.0f gas; it usually takes %,d.",
              sender,
              nameOf(call),
              call.gasLimit(),
              usual);
      log.report(
          new Report(
              "out-of-gas",
              List.of(sender),
              call.at(),
              Confidence.VERY_LIKELY,
              sentence,
              List.of(call.trace())),
          now);
    }
  }

  private static String nameOf(Call call) {
    return call.function().replaceFirst("\\(.*", "") + "()";
  }
}
