package io.meshspan.instrumentation.pekko;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One node's view of the other members, and the changes that are not recorded yet. A member that
 * disappears has either left or is lost. Not thread-safe.
 *
 * @param <M> the type of members; a restarted node is a new member
 */
final class MembershipView<M> {
  enum Kind {
    JOINED,
    REACHABLE_AGAIN,
    LOST_UNREACHABLE,
    LOST_DOWNED,
    LOST_REMOVED,
    LEFT,
    DOWNED,
    REMOVED
  }

  record Change<M>(M member, Kind kind) {}

  private enum State {
    REACHABLE,
    UNREACHABLE,
    LEFT,
    DOWNED
  }

  private final Map<M, State> states = new HashMap<>();
  private final List<Change<M>> changes = new ArrayList<>();

  void onUp(M member) {
    if (states.putIfAbsent(member, State.REACHABLE) == null) {
      add(member, Kind.JOINED);
    }
  }

  void onUnreachable(M member) {
    if (states.replace(member, State.REACHABLE, State.UNREACHABLE)) {
      addOrCancel(member, Kind.LOST_UNREACHABLE, Kind.REACHABLE_AGAIN);
    }
  }

  void onReachable(M member) {
    if (states.replace(member, State.UNREACHABLE, State.REACHABLE)) {
      addOrCancel(member, Kind.REACHABLE_AGAIN, Kind.LOST_UNREACHABLE);
    }
  }

  void onExited(M member) {
    if (states.replace(member, State.REACHABLE, State.LEFT)
        || states.replace(member, State.UNREACHABLE, State.LEFT)) {
      add(member, Kind.LEFT);
    }
  }

  void onDowned(M member) {
    if (states.replace(member, State.REACHABLE, State.DOWNED)) {
      add(member, Kind.LOST_DOWNED);
      add(member, Kind.DOWNED);
    } else if (states.replace(member, State.UNREACHABLE, State.DOWNED)) {
      add(member, Kind.DOWNED);
    }
  }

  /** Gossip can skip a state, so a member that was leaving may be removed without an exit. */
  void onRemovedAfterLeaving(M member) {
    if (states.get(member) == State.REACHABLE) {
      onExited(member);
    }
    onRemoved(member);
  }

  void onRemoved(M member) {
    State last = states.remove(member);
    if (last == State.REACHABLE) {
      add(member, Kind.LOST_REMOVED);
    }
    if (last != null) {
      add(member, Kind.REMOVED);
    }
  }

  int reachableCount() {
    return (int) states.values().stream().filter(State.REACHABLE::equals).count();
  }

  /** Returns the changes since the previous call, oldest first. */
  List<Change<M>> takeChanges() {
    List<Change<M>> taken = List.copyOf(changes);
    changes.clear();
    return taken;
  }

  private void add(M member, Kind kind) {
    changes.add(new Change<>(member, kind));
  }

  /** A member that flaps back between two calls of {@link #takeChanges} has no change. */
  private void addOrCancel(M member, Kind kind, Kind opposite) {
    if (!changes.remove(new Change<>(member, opposite))) {
      add(member, kind);
    }
  }
}
