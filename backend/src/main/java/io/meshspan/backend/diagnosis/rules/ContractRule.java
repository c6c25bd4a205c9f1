package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.backend.diagnosis.rules.ContractCalls.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds a sender that a contract keeps rejecting, or that gives a call far too little gas. Single
 * reverts are usual.
 */
final class ContractRule implements Rule {
  private static final String REVERT = "revert";
  private static final int MAX_FUNCTIONS = 500;
  private static final int MAX_SENDERS = 1_000;
  private static final long WINDOW = 30 * SECOND;

  /** With many calls, a few reverts in a row are bound to happen. */
  private static final long MIN_STREAK = 2 * SECOND;

  private final FindingLog log;
  private final Map<String, History> functions = new HashMap<>();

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

  ContractRule(FindingLog log) {
    this.log = log;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        "dao.proposal_execute",
        (span, node, now) -> {
          if (Attributes.text(span, "dao.proposal.outcome").equals("executed")) {
            String change = ContractCalls.shortened(Attributes.text(span, "dao.proposal.change"));
            String sentence =
                "A proposal was executed" + (change.isEmpty() ? "." : ": " + change + ".");
            log.changed(new Change(span.endEpochNanos(), Report.MESH, sentence, span.traceId()));
          }
        });
  }

  void judge(Call call, String sender, long now) {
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
