package io.meshspan.diagnosis.detect.ring;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.topology.Place;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds {@code lost-quorum}. A node that is cut off reaches no quorum although the others do, so
 * most of a data centre's serving nodes must agree.
 */
final class LostQuorums {

  private final Ring ring;
  private final Reporter reporter;
  private final SustainedFindings findings;

  LostQuorums(Ring ring, Reporter reporter) {
    this.ring = ring;
    this.reporter = reporter;
    findings = new SustainedFindings(reporter);
  }

  /** Whether a data center lacks a quorum for some of its data. */
  boolean isLost(long now) {
    return ring.anyStatus(each -> !each.unavailableKeyspaces().isEmpty(), now).isPresent()
        && ring.servingByDatacenter(now).values().stream()
            .anyMatch(nodes -> reporter.isOpen(nodes.get(0).quorumKey()));
  }

  void evaluate(long now) {
    if (ring.anyStatus(each -> !each.unavailableKeyspaces().isEmpty(), now).isPresent()) {
      ring.servingByDatacenter(now).values().forEach(nodes -> evaluate(nodes, now));
    }
    findings.forgetUnseen();
  }

  Health healthOf(FindingReport open, long now) {
    List<RingNode> nodes =
        ring.servingByDatacenter(now).getOrDefault(open.subjects().get(0).text(), List.of());
    return unavailableForMost(nodes).isEmpty()
        ? Health.ofAll(nodes.stream().map(each -> Health.healthy(each.latest().at())))
        : Health.FAULTY;
  }

  private void evaluate(List<RingNode> datacenter, long now) {
    Set<String> keyspaces = unavailableForMost(datacenter);
    if (keyspaces.isEmpty()) {
      return;
    }
    List<RingNode> observers =
        datacenter.stream()
            .filter(each -> !Collections.disjoint(each.status().unavailableKeyspaces(), keyspaces))
            .toList();
    List<ObserverAndPeer> missing =
        observers.stream()
            .flatMap(
                each ->
                    each.status().opinions().keySet().stream()
                        .map(peer -> new ObserverAndPeer(each.name(), peer)))
            .toList();
    RingNode first = observers.get(0);
    FindingKey key = first.quorumKey();
    Statement statement =
        Sentence.LOST_QUORUM.with(
            first.status().datacenter(),
            keyspaces,
            observers.stream().map(RingNode::name).toList(),
            missing.stream().map(ObserverAndPeer::peer).distinct().toList());
    findings.accept(
        new Detection(
            key,
            Confidence.VERY_LIKELY,
            first.latest().end(),
            first.latest().end(),
            statement,
            observers.stream().limit(3).map(each -> each.latest().ref()).toList()),
        (long) keyspaces.size() * missing.size(),
        now);
    reporter
        .topology()
        .dependsOn(
            key,
            missing.stream()
                .flatMap(each -> Stream.of(each.observer(), each.peer()))
                .map(name -> Place.ofMember(ring.mesh, name))
                .toList());
  }

  private static Set<String> unavailableForMost(List<RingNode> nodes) {
    Map<String, Integer> counts = new TreeMap<>();
    nodes.forEach(
        node ->
            node.status()
                .unavailableKeyspaces()
                .forEach(name -> counts.merge(name, 1, Integer::sum)));
    counts.values().removeIf(count -> 2 * count <= nodes.size());
    return counts.keySet();
  }
}
