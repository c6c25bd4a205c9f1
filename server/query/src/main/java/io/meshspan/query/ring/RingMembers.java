package io.meshspan.query.ring;

import static io.meshspan.model.names.EnumValues.REPLICATION_NODE_STATE_LEAVING;
import static io.meshspan.model.names.EnumValues.REPLICATION_NODE_STATE_LEFT;
import static io.meshspan.model.names.EnumValues.REPLICATION_NODE_STATE_STOPPED;

import io.meshspan.model.ring.PeerOpinion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The nodes of a ring and their states at one time. */
final class RingMembers {
  static final int MAX_NODES = 1_000;

  private final Map<String, NodeReports> observers = new TreeMap<>();
  private final Map<String, RingMember> nodes = new TreeMap<>();
  private final Set<String> named = new HashSet<>();
  private final Set<String> stopped = new HashSet<>();

  /** The number of members according to the observers; 0 if they do not say. */
  private long size;

  RingMembers(Map<String, NodeReports> reports, long time) {
    Set<String> present = new HashSet<>();
    reports.forEach(
        (id, node) -> {
          if (node.isCurrentAt(time)
              && !node.status().state().equals(REPLICATION_NODE_STATE_LEFT)) {
            present.add(id);
            if (node.status().isNormal()) {
              addObserver(id, node);
            }
          }
        });
    present.addAll(named);
    boolean isComplete = size > 0 && present.size() >= size;
    reports.forEach(
        (id, node) -> {
          String own = node.status().state();
          String state = node.isCurrentAt(time) ? own : stateOfAbsent(id, own, isComplete);
          nodes.put(id, new RingMember(id, state, Optional.of(node.last())));
        });
    for (String id : named) {
      if (nodes.size() < MAX_NODES && !id.isEmpty()) {
        String state = stopped.contains(id) ? REPLICATION_NODE_STATE_STOPPED : RingMember.UNKNOWN;
        nodes.putIfAbsent(id, new RingMember(id, state, Optional.empty()));
      }
    }
  }

  private void addObserver(String id, NodeReports node) {
    observers.put(id, node);
    size = Math.max(size, node.status().peerCount() + 1);
    named.addAll(node.peers().keySet());
    node.status()
        .opinions()
        .forEach(
            (peer, opinion) -> {
              named.add(peer);
              if (opinion == PeerOpinion.STOPPED) {
                stopped.add(peer);
              }
            });
  }

  /** A dead node that is removed cannot report it, but the ring is then complete without it. */
  private String stateOfAbsent(String id, String lastState, boolean isComplete) {
    if (lastState.equals(REPLICATION_NODE_STATE_LEFT)
        || (!named.contains(id)
            && (isComplete || lastState.equals(REPLICATION_NODE_STATE_LEAVING)))) {
      return REPLICATION_NODE_STATE_LEFT;
    }
    return lastState.equals(REPLICATION_NODE_STATE_STOPPED) || stopped.contains(id)
        ? REPLICATION_NODE_STATE_STOPPED
        : RingMember.NO_REPORTS;
  }

  Map<String, RingMember> nodes() {
    return nodes;
  }

  /** The nodes whose opinions count. One that starts or stops misses healthy peers. */
  Map<String, NodeReports> observers() {
    return observers;
  }

  /** Returns how many nodes have an opinion of this one. */
  int countObserversOf(String id) {
    return observers.size() - (observers.containsKey(id) ? 1 : 0);
  }

  /** Returns the nodes that have not left. */
  List<RingMember> members() {
    return nodes.values().stream().filter(node -> !node.hasLeft()).toList();
  }

  /** Returns how many members neither report nor are named by a peer. */
  long countUnnamed() {
    return Math.max(0, size - members().size());
  }
}
