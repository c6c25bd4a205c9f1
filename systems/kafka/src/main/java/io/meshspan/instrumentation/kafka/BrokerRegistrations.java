package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.BrokerState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells from brokers' registrations why one is fenced. Used on the reporter's thread. */
final class BrokerStates {
  /**
   * A broker in the metadata.
   *
   * @param epoch changes with each start of the broker
   */
  record Registration(long epoch, boolean isFenced, boolean isShuttingDown) {}

  private record Known(long epoch, BrokerState state) {}

  private Map<Long, Known> known;

  /** Returns the states that have changed. The first registrations are no change. */
  Map<Long, BrokerState> update(Map<Long, Registration> registrations) {
    Map<Long, Known> before = known;
    Map<Long, BrokerState> changes = new TreeMap<>();
    known = new HashMap<>();
    registrations.forEach(
        (id, registration) -> {
          Known last = before == null ? null : before.get(id);
          BrokerState state = stateOf(registration, last);
          known.put(id, new Known(registration.epoch(), state));
          if (before != null && (last == null || last.state() != state)) {
            changes.put(id, state);
          }
        });
    if (before != null) {
      before.keySet().stream()
          .filter(id -> !known.containsKey(id))
          .forEach(id -> changes.put(id, BrokerState.UNREGISTERED));
    }
    return changes;
  }

  /** Only a broker that was seen at work can be said to have lost its session. */
  private static BrokerState stateOf(Registration now, Known last) {
    if (now.isShuttingDown()) {
      return now.isFenced() ? BrokerState.STOPPED : BrokerState.SHUTTING_DOWN;
    }
    if (!now.isFenced()) {
      return BrokerState.ACTIVE;
    }
    boolean wasActive =
        last != null && last.epoch() == now.epoch() && last.state() != BrokerState.STARTING;
    return wasActive ? BrokerState.FENCED : BrokerState.STARTING;
  }

  /** Empty for a node that is not a registered broker. */
  Optional<BrokerState> stateOf(long id) {
    return Optional.ofNullable(known == null ? null : known.get(id)).map(Known::state);
  }

  List<Long> fenced() {
    return known.keySet().stream()
        .filter(id -> known.get(id).state() == BrokerState.FENCED)
        .toList();
  }
}
