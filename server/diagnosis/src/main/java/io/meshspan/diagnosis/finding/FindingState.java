package io.meshspan.diagnosis.finding;

import java.util.OptionalLong;

/**
 * The state machine of a finding. {@link #after} makes every transition, and {@link Verification}
 * decides when one is due. Times are epoch nanoseconds.
 *
 * @param noDataSince since when nothing has shown whether the fault goes on
 * @param until empty while the finding is open
 * @param acceptedBy who has accepted the fault as the new normal, or ""
 */
public record FindingState(
    Phase phase, OptionalLong noDataSince, OptionalLong until, String acceptedBy) {
  private static final OptionalLong NONE = OptionalLong.empty();

  /** The state of a new finding. */
  public static final FindingState FIRING = new FindingState(Phase.FIRING, NONE, NONE, "");

  /** The first two are open, and alert. */
  public enum Phase {
    FIRING,
    UNVERIFIED,
    RESOLVED,
    CLOSED_WITHOUT_DATA,
    ACCEPTED,
    WITHDRAWN
  }

  /** What has become known about the fault. */
  public enum Event {
    /** Its rule sees it. */
    FAULTY,
    /** Its rule sees neither the fault nor its end. */
    UNKNOWN,
    /** Its rule has a newer, healthy observation of the same subject. */
    HEALTHY,
    /** Its subject is no longer watched, or has been unverified for too long. */
    UNWATCHED,
    /** An operator has accepted it. */
    ACCEPTED,
    /** Late spans show that it never happened. */
    DISPROVED
  }

  /** Derives a state from the fields in JSON. */
  public static FindingState of(
      OptionalLong until, OptionalLong noDataSince, String acceptedBy, boolean isWithdrawn) {
    FindingState open =
        noDataSince.isEmpty() ? FIRING : FIRING.after(Event.UNKNOWN, noDataSince.getAsLong(), "");
    Event unlessAccepted = noDataSince.isEmpty() ? Event.HEALTHY : Event.UNWATCHED;
    Event end = acceptedBy.isEmpty() ? unlessAccepted : Event.ACCEPTED;
    return until.isEmpty()
        ? open
        : open.after(isWithdrawn ? Event.DISPROVED : end, until.getAsLong(), acceptedBy);
  }

  /**
   * Returns the next state.
   *
   * @param at when the fault was last verified, for {@link Event#UNKNOWN}; else the finding's end
   * @param by the operator, for {@link Event#ACCEPTED}
   */
  public FindingState after(Event event, long at, String by) {
    if (!isOpen() && event != Event.FAULTY && event != Event.DISPROVED) {
      return this;
    }
    OptionalLong end = OptionalLong.of(until.orElse(at));
    OptionalLong unverifiedSince = OptionalLong.of(noDataSince.orElse(at));
    return switch (event) {
      case FAULTY -> FIRING;
      case UNKNOWN -> new FindingState(Phase.UNVERIFIED, unverifiedSince, NONE, "");
      case HEALTHY -> new FindingState(Phase.RESOLVED, NONE, end, "");
      case UNWATCHED -> new FindingState(Phase.CLOSED_WITHOUT_DATA, unverifiedSince, end, "");
      case ACCEPTED -> new FindingState(Phase.ACCEPTED, NONE, end, by);
      case DISPROVED -> new FindingState(Phase.WITHDRAWN, NONE, end, "");
    };
  }

  public boolean isOpen() {
    return until.isEmpty();
  }
}
