package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.HOUR;

import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Assigns spans to the runs of nodes, by {@link ProcessIdentity}. */
final class SendingProcesses {
  private static final int MAX_PROCESSES = 3 * Nodes.MAX_NODES;

  private DiagnosisSettings settings;
  private final NodeIndex directory;
  private final RestartDetector restartDetector;
  private final BoundedMap<ProcessIdentity, SendingProcess> byIdentity;

  /** A cache: computing an identity costs as much as diagnosing dozens of spans. */
  private final Map<Resource, ProcessIdentity> identities = new HashMap<>();

  private final SpanAge ageOfAll = new SpanAge(null);
  private final Map<String, SpanAge> ageByService = new HashMap<>();

  // Consecutive spans nearly always have the same resource.
  private Resource lastResource;
  private SendingProcess lastSender;

  private long cleanedAt;

  SendingProcesses(DiagnosisSettings settings, NodeIndex directory, Runnable onDropped) {
    this.byIdentity = new BoundedMap<>(MAX_PROCESSES, sender -> sender.lastSeenAt, onDropped);
    this.settings = settings;
    this.directory = directory;
    this.restartDetector = new RestartDetector(this::onOverlap);
  }

  void apply(DiagnosisSettings changed) {
    settings = changed;
    byIdentity
        .values()
        .forEach(each -> each.isIgnored = changed.ignoresService(each.identity.service()));
  }

  RestartDetector restartDetector() {
    return restartDetector;
  }

  @SuppressWarnings("ReferenceEquality")
  SendingProcess of(Resource resource, long now) {
    if (resource != lastResource) {
      forgetEnded(now);
      if (identities.size() > Nodes.MAX_NODES) {
        identities.clear();
        ageByService.clear();
      }
      lastResource = resource;
      lastSender =
          byIdentity.getOrAdd(
              identities.computeIfAbsent(resource, ProcessIdentity::of),
              identity ->
                  new SendingProcess(
                      identity,
                      ageByService.computeIfAbsent(
                          identity.service(), any -> new SpanAge(ageOfAll)),
                      settings.ignoresService(identity.service()),
                      now),
              now);
    }
    lastSender.lastSeenAt = now;
    return lastSender;
  }

  Optional<SendingProcess> find(Resource resource) {
    ProcessIdentity cached = identities.get(resource);
    return Optional.ofNullable(
        byIdentity.get(cached == null ? ProcessIdentity.of(resource) : cached));
  }

  private void forgetEnded(long now) {
    if (Math.abs(now - cleanedAt) > HOUR) {
      cleanedAt = now;
      byIdentity.values().removeIf(each -> now - each.lastSeenAt > HOUR && each.hasEnded());
      identities.values().removeIf(each -> byIdentity.get(each) == null);
      ageByService
          .keySet()
          .retainAll(
              byIdentity.values().stream()
                  .map(each -> each.identity.service())
                  .collect(Collectors.toSet()));
    }
  }

  /**
   * The run that a span belongs to; null if there is none yet.
   *
   * @param id the span's own node id, or ""
   */
  static ProcessRun knownRun(SendingProcess sender, String id) {
    ProcessRun run = id.isEmpty() ? sender.main : sender.named.get(id);
    return run == null || run.node.isRetired() ? null : run;
  }

  /** Adds the run of a span that has none. */
  ProcessRun addRun(SendingProcess sender, String id, Span span, long now) {
    ProcessIdentity process = sender.identity;
    NodeKey key = process.key(id);
    Node node = directory.get(key);
    if (node == null) {
      node = memberWithoutId(key).orElseGet(() -> directory.add(key, process, now));
    }
    ProcessRun run = new ProcessRun(process, node, span, now);
    node.runs().add(run).ifPresent(old -> restartDetector.onNewRun(old, run, now));
    if (id.isEmpty()) {
      sender.main = run;
    } else {
      host(sender, id, run);
    }
    return run;
  }

  /**
   * Finds a member without an id that is the only node of its service. A new process of that
   * service counts as its restart, unless the two overlap, or the member still sends its status.
   */
  private Optional<Node> memberWithoutId(NodeKey key) {
    return directory
        .named(key.mesh(), key.service())
        .filter(node -> !key.isNamed() && !node.isNamed() && node.hasTypedSpans())
        .filter(node -> !node.isPod() && !node.service().hasReplicas())
        .filter(node -> !(node.isUp() && node.activity().sendsStatuses()));
  }

  private void onOverlap(ProcessRun run) {
    SendingProcess sender = byIdentity.get(run.process);
    if (run.node.isNamed() || run.node.key().equals(run.process.key())) {
      run.node.runs().onOverlap(run.lastSeenAt);
    } else if (sender != null) {
      var unused = directory.add(run.process.key(), run.process, run.lastSeenAt);
      run.node.runs().remove(run);
      sender.main = null;
    }
  }

  /**
   * Adds a node that a span names. If the process hosts no other, its remaining spans belong to
   * that node too.
   */
  private void host(SendingProcess sender, String id, ProcessRun run) {
    sender.named.values().removeIf(each -> each.node.isRetired());
    sender.named.put(id, run);
    sender.hostsOthers = true;
    if (!sender.identity.nodeId().isEmpty()) {
      return;
    }
    ProcessRun main = knownRun(sender, "");
    if (sender.named.size() > 1) {
      sender.main = main != null && main.node.isNamed() ? null : main;
      return;
    }
    if (main != null) {
      // Its start was announced before any span named the node.
      run.announcedEnd = main.announcedEnd;
      directory.remove(main.node);
    }
    sender.main = run;
  }
}
