package io.meshspan.mesh.autonomic;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An action against an anomaly.
 *
 * @param target the component, peer, link or call
 */
public record HealingAction(Kind kind, String target) {
  public enum Kind {
    /**
     * Routes avoid this peer or link. In force until reverted, like all measures that another
     * action reverts.
     */
    RE_ROUTE,
    /** Routes may use this peer or link again. */
    RE_ADMIT(RE_ROUTE),
    /** Closes the connection over this link, so that it is opened again. */
    RECONNECT,
    /** Recalculates all routes with the current costs. */
    RE_CALCULATE,
    /** The node joins the mesh again. */
    RE_JOIN,
    /** Requests a new certificate at once. */
    FETCH_SVID,
    /** Transfers leadership to the peer with the highest commit index. */
    HAND_OVER,
    /** The node submits no transactions and does not vote, since its state is outdated. */
    HOLD_BACK,
    /** The node submits and votes again. */
    GO_ON(HOLD_BACK),
    /** Raises the gas limit of this call. */
    RAISE_GAS,
    /** Deletes the data that makes this call expensive. */
    CLEAR_HISTORY,
    /** Suspends this call. */
    HOLD_CALL,
    /** Resumes this call. */
    RESUME_CALL(HOLD_CALL),
    /** Forecasts use the moving average in place of the model. */
    FALL_BACK,
    /** Forecasts use the model again. */
    TRUST_MODEL(FALL_BACK);

    private final Optional<Kind> reverts;

    Kind() {
      this.reverts = Optional.empty();
    }

    Kind(Kind lifts) {
      this.reverts = Optional.of(lifts);
    }

    /** The measure that this action reverts. */
    Optional<Kind> reverts() {
      return reverts;
    }

    /** The action that reverts this one; empty if it has no lasting effect. */
    Optional<Kind> revertedBy() {
      return Arrays.stream(values())
          .filter(kind -> kind.reverts.equals(Optional.of(this)))
          .findFirst();
    }

    /** The name in spans, for example {@code re_route}. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
