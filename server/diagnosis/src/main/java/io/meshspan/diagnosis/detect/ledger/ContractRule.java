package io.meshspan.diagnosis.detect.ledger;

import static io.meshspan.diagnosis.detect.ledger.UsualReverts.MIN_REPEATS;
import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.RecentValues;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a sender that a contract keeps rejecting, or that gives a call far too little gas. Single
 * reverts are usual.
 */
public final class ContractRule implements Rule {
  private static final String REVERT = KindNames.REVERT;
  private static final int MAX_FUNCTIONS = 10_000;
  private static final int MAX_CONTRACTS = 1_000;
  private static final int MAX_SENDERS = 1_000;
  private static final long WINDOW = 30 * SECOND;

  /** With many calls, a few reverts in a row are bound to happen. */
  private static final long MIN_STREAK = 2 * SECOND;

  /** An accepted error is a new fault once it has been absent for this long. */
  private static final long MAX_ACCEPTED_GAP = HOUR;

  private static final String ESTIMATE = ", estimated";

  private final Reporter reporter;
  private final Observations rejections;
  private final Observations gasLimits;

  /** When each error that an operator has accepted last occurred. */
  private final Map<Accepted, Long> accepted = new HashMap<>();

  private final BoundedMap<Key, History> functions;

  /** Estimates also count for each contract, so that a healthy token does not hide a paused one. */
  private final BoundedMap<Key, History> contracts;

  /** An empty contract stands for all. */
  private record Key(MeshId mesh, String contract, String function) {}

  private record Accepted(MeshId mesh, Subject subject, String error) {}

  /** The calls of a function. */
  private static final class History {
    final String contract;
    final UsualReverts usualReverts = new UsualReverts();
    final RecentValues gasUsed = new RecentValues(64);
    final RecentValues sufficientLimits = new RecentValues(64);
    final Map<Subject, Streak> senders = new HashMap<>();
    long usedAt;

    History(String contract) {
      this.contract = contract;
    }
  }

  /** A sender's consecutive reverted calls. */
  private static final class Streak {
    final List<ContractCalls.Call> reverts = new ArrayList<>();
    long lastAt;
    boolean isReported;

    /** The number of the last calls that ran out of gas. */
    int outOfGas;
  }

  public ContractRule(Nodes nodes, Reporter reporter, Runnable onActiveDropped) {
    rejections = new Observations(List.of(REVERT), nodes, reporter, any -> false);
    gasLimits =
        new Observations(
            List.of(KindNames.OUT_OF_GAS), nodes, reporter, it -> it.evidence().size() == 1);
    this.reporter = reporter;
    contracts = new BoundedMap<>(MAX_CONTRACTS, history -> history.usedAt, reporter::countDropped);
    this.functions =
        new BoundedMap<Key, History>(MAX_FUNCTIONS, history -> history.usedAt, onActiveDropped)
            .sparing(
                history -> history.senders.values().stream().anyMatch(it -> it.reverts.size() > 1));
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.DAO_PROPOSAL_EXECUTE,
        (span, node, now) -> {
          if (Attributes.text(span, AttributeNames.DAO_PROPOSAL_OUTCOME)
              .equals(EnumValues.DAO_PROPOSAL_OUTCOME_EXECUTED)) {
            String change =
                ContractCalls.shortened(Attributes.text(span, AttributeNames.DAO_PROPOSAL_CHANGE));
            Sentence sentence =
                change.isEmpty() ? Sentence.PROPOSAL_EXECUTED : Sentence.PROPOSAL_EXECUTED_WITH;
            // A proposal may change what a contract accepts.
            reporter.changed(node.mesh(), REVERT, sentence.with(change), span);
          }
        });
  }

  @Override
  public void evaluate(long now) {
    accepted.values().removeIf(at -> now - at > MAX_ACCEPTED_GAP);
    rejections.verify(now);
    gasLimits.verify(now);
  }

  @Override
  public void accept(FindingReport report, long now) {
    if (report.kind().equals(REVERT)) {
      for (Criterion each : report.criteria()) {
        accepted.merge(
            new Accepted(report.mesh(), report.subjects().get(0), each.value()), now, Math::max);
      }
    }
  }

  /** The error may have ended long ago, so it must recur within five minutes. */
  @Override
  public void restoreAccepted(FindingReport report, long now) {
    accept(report, now - MAX_ACCEPTED_GAP + 5 * MINUTE);
  }

  /** {@code node} is the sender, unless that is an account. */
  void add(ContractCalls.Call call, Subject sender, Node node, long now) {
    Key ofAll = new Key(call.mesh(), "", call.function());
    add(call, sender, node, functions.getOrAdd(ofAll, any -> new History(""), now), now);
    boolean isSuccess = call.outcome().equals(EnumValues.CONTRACT_CALL_OUTCOME_SUCCESS);
    if (call.isEstimate() || (call.isOfClient() && isSuccess)) {
      Key ofOne = new Key(call.mesh(), call.contract(), call.function());
      History history = contracts.getOrAdd(ofOne, any -> new History(call.contract()), now);
      add(call, sender, node, history, now);
    }
    boolean isOutOfGas = call.outcome().equals(EnumValues.CONTRACT_CALL_OUTCOME_OUT_OF_GAS);
    if (!gasLimits.isEmpty() && !call.isEstimate() && (isSuccess || isOutOfGas)) {
      String name = criterionOf(call, sender, "").name();
      Outcome outcome = isSuccess ? Outcome.HEALTHY : Outcome.FAULTY;
      gasLimits.add(node, it -> it.name().equals(name), outcome, call.end(), now);
    }
  }

  /** The call that must succeed. Its value is the error. */
  private static Criterion criterionOf(ContractCalls.Call call, Subject subject, String contract) {
    boolean isNode = subject instanceof Subject.OfNode;
    String name = (isNode ? "" : subject.text() + ": ") + contract + " " + call.function();
    return new Criterion(
        isNode ? subject.text() : "",
        name.strip() + (call.isEstimate() ? ESTIMATE : ""),
        call.isReverted() ? errorOf(call) : "",
        call.isReverted());
  }

  private static String errorOf(ContractCalls.Call call) {
    return call.function() + " " + call.errorCode();
  }

  /** Returns whether an open finding waits for such a call. */
  private boolean observe(
      ContractCalls.Call call, Subject sender, Node node, History history, long now) {
    Outcome ofSender = call.isReverted() ? Outcome.FAULTY : Outcome.RECOVERED;
    // A few senders may succeed while most are rejected.
    Outcome ofFunction = call.isReverted() ? Outcome.SUSPECT : Outcome.HEALTHY;
    Subject function = new Subject.OfFunction(nameOf(call));
    boolean isAwaited =
        rejections.add(node, isAbout(call, sender, history), ofSender, call.end(), now);
    isAwaited |=
        rejections.add(node, isAbout(call, function, history), ofFunction, call.end(), now);
    return isAwaited;
  }

  /** A transaction stands for its estimate. */
  private static Predicate<Criterion> isAbout(
      ContractCalls.Call call, Subject subject, History history) {
    String name = criterionOf(call, subject, history.contract).name();
    return it -> it.name().equals(name) || it.name().equals(name + ESTIMATE);
  }

  private void add(ContractCalls.Call call, Subject sender, Node node, History history, long now) {
    history.usedAt = now;
    if (call.isReverted() && isAccepted(call, sender, now)) {
      history.usualReverts.add(call);
      history.senders.remove(sender);
      return;
    }
    boolean isAlerting = !rejections.isEmpty() && observe(call, sender, node, history, now);
    if (!history.senders.containsKey(sender)
        && !reporter.admits(history.senders.size(), MAX_SENDERS)) {
      history.senders.values().removeIf(each -> each.reverts.isEmpty());
      if (history.senders.size() >= MAX_SENDERS / 2) { // so many revert that new streaks will alert
        history.senders.clear();
      }
    }
    Streak streak = history.senders.computeIfAbsent(sender, any -> new Streak());
    streak.isReported |= isAlerting && !streak.reverts.isEmpty();
    boolean isStale = now - streak.lastAt > 2 * WINDOW;
    if (!streak.reverts.isEmpty() && (!call.isReverted() || isStale)) {
      endStreak(call, sender, streak, history, call.isEstimate() && !isStale);
    }
    if (call.isEstimate() && !call.isReverted()) {
      history.usualReverts.add(call);
      if (streak.reverts.isEmpty()) {
        streak.lastAt = now;
      }
      return;
    }
    streak.lastAt = now;
    boolean isOutOfGas = call.outcome().equals(EnumValues.CONTRACT_CALL_OUTCOME_OUT_OF_GAS);
    streak.outOfGas = isOutOfGas ? Math.min(streak.outOfGas + 1, MIN_REPEATS) : 0;
    if (call.isReverted()) {
      reverted(call, sender, streak, history, now);
      return;
    }
    history.usualReverts.add(call);
    if (call.outcome().equals(EnumValues.CONTRACT_CALL_OUTCOME_SUCCESS) && call.gasUsed() >= 0) {
      history.gasUsed.add((long) call.gasUsed());
      if (call.gasLimit() >= 0) {
        history.sufficientLimits.add((long) call.gasLimit());
      }
    } else if (isOutOfGas) {
      outOfGas(call, sender, streak, history, now);
    }
  }

  private boolean isAccepted(ContractCalls.Call call, Subject sender, long now) {
    return !accepted.isEmpty()
        && Stream.of(sender, new Subject.OfFunction(nameOf(call)))
            .anyMatch(
                it -> accepted.replace(new Accepted(call.mesh(), it, errorOf(call)), now) != null);
  }

  /** Reverts enter the baseline, unless they were reported as a fault. */
  private void endStreak(
      ContractCalls.Call call,
      Subject sender,
      Streak streak,
      History history,
      boolean onlyEstimates) {
    FindingKey findingKey = FindingKey.of(call.mesh(), REVERT, sender);
    List<ContractCalls.Call> ended =
        streak.reverts.stream().filter(each -> each.isEstimate() || !onlyEstimates).toList();
    if (!streak.isReported && !reporter.isOpen(findingKey)) {
      ended.stream().limit(8).forEach(history.usualReverts::add);
    }
    streak.reverts.removeAll(ended);
    streak.isReported &= !streak.reverts.isEmpty();
  }

  private void reverted(
      ContractCalls.Call call, Subject sender, Streak streak, History history, long now) {
    List<ContractCalls.Call> reverts = streak.reverts;
    reverts.add(call);
    if (reverts.size() > 64) {
      reverts.remove(1);
    }
    ContractCalls.Call first = reverts.get(0);
    // A client's calls share one clock, and may arrive in one batch.
    if ((call.isOfClient() ? call.end() - first.end() : call.at() - first.at()) < MIN_STREAK) {
      return;
    }
    history.senders.values().removeIf(each -> now - each.lastAt > 2 * WINDOW);
    List<String> rejected =
        history.senders.entrySet().stream()
            .filter(each -> each.getValue().reverts.size() > 1)
            .map(each -> each.getKey().text())
            .toList();
    boolean isEveryone = rejected.size() > 2 && 2 * rejected.size() > history.senders.size();
    String function = nameOf(call);
    FindingKey findingKey =
        FindingKey.of(call.mesh(), REVERT, isEveryone ? new Subject.OfFunction(function) : sender);
    int inARow = isEveryone ? Math.min(2 * rejected.size(), 64) : reverts.size();
    if (history.usualReverts.isUnusual(reverts, inARow) || reporter.isOpen(findingKey)) {
      streak.isReported = true;
      if (isEveryone) {
        reporter
            .topology()
            .affects(
                findingKey,
                history.senders.keySet().stream()
                    .map(each -> new Place(call.mesh(), each))
                    .toList());
      }
      Sentence sentence = call.error().isEmpty() ? Sentence.REJECTED : Sentence.REJECTED_WITH_ERROR;
      // A contract may never be called again, so it counts only if the others hide it.
      History ofAll = functions.get(new Key(call.mesh(), "", call.function()));
      Streak anywhere = ofAll == null ? null : ofAll.senders.get(sender);
      String contract = anywhere != null && anywhere.isReported ? "" : history.contract;
      rejections.report(
          new Detection(
              findingKey,
              Confidence.VERY_LIKELY,
              reverts.get(0).end(),
              call.end(),
              sentence.with(function, isEveryone ? rejected : sender.text(), call.error()),
              reverts.stream().map(ContractCalls.Call::span).toList(),
              List.of(criterionOf(call, findingKey.subjects().get(0), contract))),
          FindingLog.HOLD,
          now);
    }
  }

  /** A single call whose cost has outgrown a limit that used to suffice is not reported. */
  private void outOfGas(
      ContractCalls.Call call, Subject sender, Streak streak, History history, long now) {
    long usual = history.gasUsed.quantile(0.5);
    boolean isFarTooLittle =
        history.gasUsed.size() >= 3
            && call.gasLimit() < 0.75 * usual
            && (history.sufficientLimits.size() == 0
                || call.gasLimit() < history.sufficientLimits.quantile(0));
    if (isFarTooLittle
        || (call.isOfClient() && streak.outOfGas >= MIN_REPEATS && call.gasLimit() >= 0)) {
      Sentence sentence = isFarTooLittle ? Sentence.OUT_OF_GAS : Sentence.KEEPS_RUNNING_OUT_OF_GAS;
      gasLimits.report(
          new Detection(
              FindingKey.of(call.mesh(), KindNames.OUT_OF_GAS, sender),
              Confidence.VERY_LIKELY,
              call.end(),
              call.end(),
              sentence.with(sender.text(), nameOf(call), (long) call.gasLimit(), usual),
              List.of(call.span()),
              List.of(criterionOf(call, sender, ""))),
          FindingLog.HOLD,
          now);
    }
  }

  private static String nameOf(ContractCalls.Call call) {
    return call.function().replaceFirst("\\(.*", "") + "()";
  }
}
