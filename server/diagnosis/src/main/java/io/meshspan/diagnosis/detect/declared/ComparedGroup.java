package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The processes that report an invariant's attribute under one group's name. Equal names do not
 * prove that their values are comparable: there may be two clusters of that name, the cluster may
 * have been set up again, and hashes depend on a key.
 */
final class ComparedGroup {
  private static final int MAX_PROCESSES = 256;

  /** A running process reports within three batches of an exporter with default settings. */
  private static final long CONCURRENT = 15 * SECOND;

  /** The key of a finding about the whole group. */
  final FindingKey findingKey;

  long usedAt;

  /** When two hashes last differed that may have different keys. */
  long unknownKeyAt = NEVER;

  private final BoundedMap<ProcessRun, ComparedProcess> processes;
  private final Map<Node, Peers> peers = new HashMap<>();
  private int lastNumber;

  /** The IDs in a node's latest list, and all nodes that it has ever listed. */
  private record Peers(List<String> ids, Set<Node> everListed) {}

  ComparedGroup(FindingKey findingKey, Runnable onDropped) {
    this.findingKey = findingKey;
    this.processes = new BoundedMap<>(MAX_PROCESSES, each -> each.usedAt, onDropped);
  }

  ComparedProcess onSpan(ProcessRun run, String memberId, long end, long now) {
    ComparedProcess process = processes.get(run);
    if (process == null) {
      process = new ComparedProcess(run, ++lastNumber);
      for (ComparedProcess earlier : processes.values()) {
        if (earlier.run.node().equals(run.node())) {
          process.clockOffset = Math.min(process.clockOffset, earlier.clockOffset);
        }
      }
      processes.put(run, process, now);
      peers.keySet().removeIf(Node::isRetired);
      peers.values().forEach(each -> each.everListed().removeIf(Node::isRetired));
    }
    process.memberId = memberId.isEmpty() ? run.node().name() : memberId;
    process.clockOffset = Math.min(process.clockOffset, now - end);
    process.usedAt = now;
    usedAt = now;
    return process;
  }

  void onMembers(Node node, List<String> ids, Nodes nodes) {
    Set<Node> listed = peers.containsKey(node) ? peers.get(node).everListed() : new HashSet<>();
    ids.forEach(id -> nodes.find(node, id).ifPresent(listed::add));
    peers.put(node, new Peers(ids, listed));
  }

  /** Whether the nodes' lists of members show that they are, or were, in one cluster. */
  boolean areRelated(Node one, Node other) {
    Peers first = peers.get(one);
    Peers second = peers.get(other);
    if (first == null || second == null) {
      return false;
    }
    // An ID that names no node means something only within its service.
    boolean haveCommonIds =
        (first.ids().isEmpty() && second.ids().isEmpty())
            || !Collections.disjoint(first.ids(), second.ids());
    return first.everListed().contains(other)
        || second.everListed().contains(one)
        || (haveCommonIds && one.service().equals(other.service()));
  }

  /** Whether two processes of a service use one ID: in two clusters, or briefly after a restart. */
  boolean hasDuplicateIds() {
    Set<List<String>> ids = new HashSet<>();
    return processes.values().stream()
        .filter(each -> usedAt - each.usedAt < CONCURRENT)
        .anyMatch(each -> !ids.add(List.of(each.run.service(), each.memberId)));
  }

  /**
   * Whether the group has existed from one value to the other. If all its processes were replaced
   * in between, it may have been set up again, with terms and slots from the start.
   */
  boolean isContinuous(ReportedValue one, ReportedValue other) {
    ReportedValue first = one.end() <= other.end() ? one : other;
    ReportedValue last = one.end() <= other.end() ? other : one;
    boolean hasJoined =
        last.sender().run.isOnlyRunOfNamedNode() && first.sender().run.isOnlyRunOfNamedNode();
    return (hasJoined && first.node().isUp())
        || processes.values().stream()
            .map(each -> each.run)
            .anyMatch(
                run ->
                    run.hasRunBetween(first.end(), last.end())
                        && run.hasSentBetween(first.at(), last.at()));
  }

  /** Notes that two processes have sent an equal value. */
  void onAgreement(ReportedValue one, ReportedValue other) {
    if (one.isHashed() && one.sender().hashKey != other.sender().hashKey) {
      unknownKeyAt = NEVER;
      int key = Math.min(one.sender().hashKey, other.sender().hashKey);
      one.sender().hashKey = key;
      other.sender().hashKey = key;
    }
  }

  /** Whether two values differ, and not merely their hashes. */
  boolean differ(ReportedValue one, ReportedValue other) {
    if (one.value().equals(other.value())) {
      return false;
    }
    if (one.isHashed() != other.isHashed()
        || (one.isHashed() && one.sender().hashKey != other.sender().hashKey)) {
      unknownKeyAt = Math.max(unknownKeyAt, Math.max(one.at(), other.at()));
      return false;
    }
    return true;
  }
}
