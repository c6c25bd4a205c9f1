package io.meshspan.diagnosis.summary;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.topology.node.Presence;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Assigns incidents to clusters and services. A finding belongs to those that its subjects name;
 * else to those whose spans are its evidence, as for a topic or a database; else to the clusters of
 * its mesh.
 */
final class IncidentOwners {
  private final List<Vitals> all;
  private final Map<Name, Vitals> byService = new HashMap<>();
  private final Map<Name, Vitals> byNode = new HashMap<>();
  private final IdentityHashMap<Vitals, List<IncidentFields>> incidents = new IdentityHashMap<>();
  private final List<IncidentFields> withoutOwner = new ArrayList<>();

  private record Name(MeshId mesh, String name) {}

  IncidentOwners(List<Vitals> all, List<IncidentFields> alerts) {
    this.all = all;
    for (Vitals each : all) {
      each.services().forEach(name -> byService.put(new Name(each.mesh(), name), each));
      each.nodes().forEach(name -> byNode.put(new Name(each.mesh(), name), each));
    }
    for (IncidentFields incident : alerts) {
      List<Vitals> owners =
          incident.incident().openAlerts().flatMap(this::ownersOf).distinct().toList();
      owners.forEach(
          each -> incidents.computeIfAbsent(each, any -> new ArrayList<>()).add(incident));
      if (owners.isEmpty()) {
        withoutOwner.add(incident);
      }
    }
  }

  List<IncidentFields> of(Vitals vitals) {
    return incidents.getOrDefault(vitals, List.of());
  }

  List<IncidentFields> withoutOwner() {
    return withoutOwner;
  }

  /** The cluster of a finding. Does not guess for a subject that may be gone. */
  Optional<Vitals> clusterOf(FindingReport report) {
    boolean isWhole = report.subjects().contains(Subject.Whole.MESH);
    return (isWhole ? ownersOf(report) : knownOwnersOf(report).stream())
        .filter(Vitals::isCluster)
        .findFirst();
  }

  private Stream<Vitals> ownersOf(FindingReport report) {
    List<Vitals> owners = knownOwnersOf(report);
    return owners.isEmpty() ? inMesh(report.mesh()).filter(Vitals::isCluster) : owners.stream();
  }

  private List<Vitals> knownOwnersOf(FindingReport report) {
    MeshId mesh = report.mesh();
    List<Vitals> owners;
    if (report.kind().equals(KindNames.NO_DATA) && report.subjects().contains(Subject.Whole.MESH)) {
      // An older version stored one finding for all services that stopped together.
      owners = inMesh(mesh).filter(each -> each.presence() == Presence.SILENT).toList();
    } else {
      owners = report.subjects().stream().flatMap(each -> named(mesh, each)).toList();
    }
    return owners.isEmpty()
        ? find(byNode, mesh, report.evidence().stream().map(SpanRef::node)).toList()
        : owners;
  }

  private Stream<Vitals> named(MeshId mesh, Subject subject) {
    return subject instanceof Subject.OfService
        ? find(byService, mesh, Stream.of(subject.text()))
        : find(byNode, mesh, subject.nodes().stream());
  }

  private static Stream<Vitals> find(Map<Name, Vitals> index, MeshId mesh, Stream<String> names) {
    return names.map(name -> index.get(new Name(mesh, name))).filter(Objects::nonNull);
  }

  private Stream<Vitals> inMesh(MeshId mesh) {
    return all.stream().filter(each -> each.mesh().equals(mesh));
  }
}
