package io.meshspan.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets the operator stop watching nodes, services and kinds. Their open findings close without
 * data.
 */
record WatchList(Nodes nodes, Rules rules, FindingLog log) {
  /** The names in each mesh that {@link #forget} takes. A finding may outlast its sender. */
  SortedMap<MeshId, SortedSet<String>> names(long now) {
    SortedMap<MeshId, SortedSet<String>> names = senderNames();
    for (FindingReport each : open(isWatched(now).negate())) {
      Subject subject = each.subjects().get(0);
      if (subject instanceof Subject.OfNode || subject instanceof Subject.OfService) {
        names.computeIfAbsent(each.mesh(), any -> new TreeSet<>()).add(subject.text());
      }
    }
    return names;
  }

  private SortedMap<MeshId, SortedSet<String>> senderNames() {
    SortedMap<MeshId, SortedSet<String>> names = new TreeMap<>();
    BiConsumer<MeshId, String> add =
        (mesh, name) -> names.computeIfAbsent(mesh, any -> new TreeSet<>()).add(name);
    nodes.all().forEach(node -> add.accept(node.mesh(), node.name()));
    nodes.expected().forEachName(add);
    rules.watchers().meshes().forEach(mesh -> add.accept(mesh, Subject.Whole.MESH.text()));
    return names;
  }

  void forget(MeshId mesh, String name, long now) {
    Set<String> gone = names(now).getOrDefault(mesh, new TreeSet<>());
    stopWatching(
        () -> {
          if (name.equals(Subject.Whole.MESH.text())) {
            rules.forgetWatchers((watched, service) -> watched.equals(mesh));
          }
          nodes.forget(mesh, name);
        },
        it -> it.mesh().equals(mesh) && it.subjects().get(0).text().equals(name),
        now);
    gone.removeAll(names(now).getOrDefault(mesh, new TreeSet<>()));
    rules.forgetEvidence(mesh, gone, now);
  }

  void forgetIgnoredServices(DiagnosisSettings settings, long now) {
    stopWatching(
        () -> {
          nodes.apply(settings);
          rules.forgetWatchers((mesh, service) -> settings.ignoresService(service));
        },
        it -> serviceOf(it.subjects().get(0)).filter(settings::ignoresService).isPresent(),
        now);
  }

  /** The name of a replica begins with its service's. That of a member does not tell. */
  private static Optional<String> serviceOf(Subject subject) {
    return subject instanceof Subject.OfNode node
        ? Optional.of(node.name().split(" ", 2)[0]).filter(any -> !node.isMember())
        : Optional.of(subject.text()).filter(any -> subject instanceof Subject.OfService);
  }

  void closeIgnoredKinds(DiagnosisSettings settings, long now) {
    open(each -> settings.ignoredKinds().contains(each.kind())).stream()
        .map(FindingReport::findingKey)
        .flatMap(key -> Stream.concat(Stream.of(key), log.affectedBy(key).stream()))
        .forEach(key -> log.unwatch(key, now));
  }

  /** Forgets senders, and closes the findings that only they could show, or that are named. */
  private void stopWatching(Runnable forget, Predicate<FindingReport> isNamed, long now) {
    Set<FindingReport> before = Set.copyOf(open(isWatched(now).or(isNamed)));
    forget.run();
    open(isWatched(now).negate().and(before::contains))
        .forEach(it -> log.unwatch(it.findingKey(), now));
  }

  /** A node that has shut down is no source, but its next start would end its findings. */
  private Predicate<FindingReport> isWatched(long now) {
    Map<MeshId, Set<String>> names = Map.copyOf(senderNames());
    return report -> {
      Set<String> known = names.getOrDefault(report.mesh(), Set.of());
      return log.hasSource(report, now) || report.findingKey().nodes().anyMatch(known::contains);
    };
  }

  private List<FindingReport> open(Predicate<FindingReport> isChosen) {
    return log.open().map(Finding::report).filter(isChosen).toList();
  }
}
