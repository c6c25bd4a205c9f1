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
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Lets the operator stop watching nodes, services and kinds. Their open findings close without
 * data, because an expiry would claim a recovery.
 */
record WatchList(Nodes nodes, Rules rules, FindingLog log) {
  /** The names in each mesh that {@link #forget} takes. */
  SortedMap<MeshId, SortedSet<String>> names() {
    SortedMap<MeshId, SortedSet<String>> names = new TreeMap<>();
    BiConsumer<MeshId, String> add =
        (mesh, name) -> names.computeIfAbsent(mesh, any -> new TreeSet<>()).add(name);
    nodes.all().forEach(node -> add.accept(node.mesh(), node.name()));
    nodes.expected().forEachName(add);
    rules.watchers().meshes().forEach(mesh -> add.accept(mesh, Subject.Whole.MESH.text()));
    return names;
  }

  void forget(MeshId mesh, String name, long now) {
    Set<String> gone = names().getOrDefault(mesh, new TreeSet<>());
    stopWatching(
        () -> {
          if (name.equals(Subject.Whole.MESH.text())) {
            rules.forgetWatchers((watched, service) -> watched.equals(mesh));
          }
          nodes.forget(mesh, name);
        },
        now);
    gone.removeAll(names().getOrDefault(mesh, new TreeSet<>()));
    rules.forgetEvidence(mesh, gone, now);
  }

  void forgetIgnoredServices(DiagnosisSettings settings, long now) {
    stopWatching(
        () -> {
          nodes.apply(settings);
          rules.forgetWatchers((mesh, service) -> settings.ignoresService(service));
        },
        now);
  }

  void closeIgnoredKinds(DiagnosisSettings settings, long now) {
    open(each -> settings.ignoredKinds().contains(each.kind()))
        .forEach(each -> log.unwatch(each.findingKey(), now));
  }

  /** Runs an action that forgets senders, and closes the findings that only they could show. */
  private void stopWatching(Runnable forget, long now) {
    List<FindingReport> before = open(isWatched(now));
    forget.run();
    before.stream()
        .filter(isWatched(now).negate())
        .forEach(it -> log.unwatch(it.findingKey(), now));
  }

  /** A node that has shut down is no source, but its next start would end its findings. */
  private Predicate<FindingReport> isWatched(long now) {
    Map<MeshId, Set<String>> names = Map.copyOf(names());
    return report -> {
      Set<String> known = names.getOrDefault(report.mesh(), Set.of());
      return log.hasSource(report, now) || report.findingKey().nodes().anyMatch(known::contains);
    };
  }

  private List<FindingReport> open(Predicate<FindingReport> isChosen) {
    return log.open().map(Finding::report).filter(isChosen).toList();
  }
}
