package io.meshspan.mesh.autonomic;

import java.util.ArrayList;
import java.util.List;

/**
 * The actions of one cycle, in order, without duplicates.
 *
 * @param decisions may be empty: some anomalies pass without an action
 */
record Plan(List<Decision> decisions) {
  /**
   * An action and its reason.
   *
   * @param anomalies empty if the action reverts a measure
   */
  record Decision(HealingAction action, List<Anomaly> anomalies) {
    String why() {
      return anomalies.isEmpty()
          ? "recovered"
          : anomalies.get(0).kind().text() + ": " + anomalies.get(0).why();
    }
  }

  static Plan create(Analysis analysis, ActionHistory history) {
    List<Decision> decisions = new ArrayList<>();
    for (Anomaly anomaly : analysis.anomalies()) {
      List<HealingAction> actions = actionsFor(anomaly);
      if (!actions.isEmpty()) {
        add(decisions, new Decision(history.choose(actions), List.of(anomaly)));
      }
    }
    analysis.recovered().forEach(end -> add(decisions, new Decision(end, List.of())));
    return new Plan(List.copyOf(decisions));
  }

  private static void add(List<Decision> decisions, Decision next) {
    if (decisions.stream().noneMatch(other -> other.action().equals(next.action()))) {
      decisions.add(next);
    }
  }

  /** The actions against an anomaly, the preferred first; empty if there are none. */
  static List<HealingAction> actionsFor(Anomaly anomaly) {
    return switch (anomaly.kind()) {
      case EXCLUDED -> actions(anomaly, HealingAction.Kind.RE_JOIN);
      case PEER_LOST, LINK_DOWN -> actions(anomaly, HealingAction.Kind.RE_ROUTE);
      case LINK_LOSS -> actions(anomaly, HealingAction.Kind.RECONNECT);
      case SVID_EXPIRING -> actions(anomaly, HealingAction.Kind.FETCH_SVID);
      case LINK_RTT -> actions(anomaly, HealingAction.Kind.RE_CALCULATE);
      case LEADER_LAG -> actions(anomaly, HealingAction.Kind.HAND_OVER);
      case COMMIT_LAG -> actions(anomaly, HealingAction.Kind.HOLD_BACK);
      case CALL_OUT_OF_GAS ->
          actions(anomaly, HealingAction.Kind.RAISE_GAS, HealingAction.Kind.CLEAR_HISTORY);
      case CALL_REVERTED -> actions(anomaly, HealingAction.Kind.HOLD_CALL);
      case MODEL_LOSS -> actions(anomaly, HealingAction.Kind.FALL_BACK);
      case LEADER_LOST, CALL_REFUSED -> List.of();
    };
  }

  private static List<HealingAction> actions(Anomaly anomaly, HealingAction.Kind... kinds) {
    return List.of(kinds).stream().map(kind -> new HealingAction(kind, anomaly.subject())).toList();
  }
}
