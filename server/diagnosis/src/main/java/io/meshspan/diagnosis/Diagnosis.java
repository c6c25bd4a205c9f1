package io.meshspan.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.detect.declared.InvariantRule.Memory;
import io.meshspan.diagnosis.detect.requests.graph.BaselinesJson;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs all rules on a stream of spans. The caller supplies the time, in epoch nanoseconds. Not
 * thread-safe.
 */
public final class Diagnosis {
  /** How often {@link #evaluate} must be called. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  private final BlindSpots blindSpots;
  private final FindingKinds kinds;
  private final FindingLog log;
  private final Nodes nodes;
  private final Rules rules;
  private final WatchList watched;
  private final SettingsSource source;
  private DiagnosisSettings settings;
  private long evaluatedAt;

  public Diagnosis(FindingKinds kinds, SettingsSource source) {
    this(kinds, source, new BlindSpots(), Memory.LIVE);
  }

  private Diagnosis(
      FindingKinds kinds, SettingsSource source, BlindSpots blindSpots, Memory memory) {
    this.kinds = kinds;
    this.blindSpots = blindSpots;
    this.source = source;
    settings = source.current();
    log =
        new FindingLog(
            blindSpots.counter(BlindSpot.Reason.TOO_MANY_FINDINGS),
            blindSpots.counter(BlindSpot.Reason.OTHER_LIMITS));
    nodes = new Nodes(settings, blindSpots);
    rules = new Rules(kinds, settings, nodes, log, blindSpots, memory);
    rules.apply(settings);
    watched = new WatchList(nodes, rules, log);
  }

  /**
   * Restores the findings of an earlier run of the backend. Call it after restoring the baselines
   * and senders, even without findings, and before the first span.
   */
  public void restore(List<Finding> stored, long savedAt, long now) {
    log.restore(stored, savedAt, now);
    resume(now);
  }

  /**
   * Merges in the findings of another backend that has read the same spans, and keeps their ids.
   * Local findings that it lacks are kept if they are open, or newer than its last evaluation.
   *
   * @param evaluatedAt when that backend last evaluated its rules
   */
  public void adopt(List<Finding> published, long evaluatedAt, long now) {
    log.adopt(published, evaluatedAt, now);
    resume(now);
  }

  /** Ignored services are forgotten last, so that the rules close their restored findings. */
  private void resume(long now) {
    evaluatedAt = now;
    watched.closeIgnoredKinds(settings, now);
    rules.restore(log.open().map(Finding::report).toList(), now);
    watched.forgetIgnoredServices(settings, now);
  }

  /**
   * Restores the {@link #baselines} of an earlier run. Call it before the first span.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  void restoreBaselines(JsonNode baselines, long now) {
    BaselinesJson.read(baselines.required("services"), rules.services(), now);
    rules.rhythms().read(baselines.path("rhythms"), now);
    rules.jobs().read(baselines.path("jobs"), now);
    rules.work().read(baselines.path("work"), now);
  }

  /** Returns who is expected to send spans, for a {@link SendersFile}. */
  public ObjectNode senders(long now) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.set("services", nodes.expected().toJson(now));
    return json.set("watchers", rules.watchers().toJson(now));
  }

  /** Grows whenever a sender joins, leaves or goes missing. */
  public long senderChanges() {
    return nodes.expected().changes() + rules.watchers().changes();
  }

  void restoreSenders(JsonNode senders, long now) {
    nodes.expected().restore(senders.required("services"), now);
    rules.watchers().restore(senders.required("watchers"), now);
  }

  /**
   * Returns the diagnosis that continues this one after a step of the clock. The times that rules
   * remember have become wrong, so it keeps only what survives a restart. The step itself counts
   * neither as silence nor as a sign of life.
   *
   * @param before the time of the last evaluation
   */
  public Diagnosis afterClockStep(long before, long now) {
    Diagnosis next = new Diagnosis(kinds, source, blindSpots, Memory.LIVE);
    next.restoreBaselines(new ObjectMapper().valueToTree(baselines()), now);
    next.restoreSenders(senders(before), now);
    next.restore(Stream.concat(findings().stream(), withdrawn().stream()).toList(), now, now);
    return next;
  }

  /** Sets why the backend refuses spans; empty if it takes them. */
  public void setIntakeError(Optional<String> error) {
    rules.setIntakeError(error);
  }

  /** The number of rhythms and jobs, and of operations and calls that have a baseline. */
  int baselineCount() {
    return rules.services().size() + rules.rhythms().size() + rules.jobs().size();
  }

  /** Returns the baselines of services and the rhythms. The result can be serialized only once. */
  ObjectNode baselines() {
    // Jackson writes an iterator as an array, one element at a time.
    return JsonNodeFactory.instance
        .objectNode()
        .putPOJO("services", BaselinesJson.write(rules.services()).iterator())
        .putPOJO("rhythms", rules.rhythms().write().iterator())
        .putPOJO("jobs", rules.jobs().write().iterator())
        .putPOJO("work", rules.work().write().iterator());
  }

  /** Its invariants and its summaries of entry points cover all spans. */
  static Diagnosis ofRecording(FindingKinds kinds, SettingsSource source) {
    Diagnosis diagnosis = new Diagnosis(kinds, source, new BlindSpots(), Memory.ALL);
    diagnosis.rules.profiles().keepAll();
    return diagnosis;
  }

  void endRecording(long now) {
    rules.finish(now);
  }

  /** Processes spans that arrive at {@code now}. */
  public void observe(List<Span> batch, long now) {
    rules.dispatcher().observe(batch, now);
  }

  /**
   * Records that spans were dropped before the diagnosis. Rules then do not report them as missing.
   */
  public void skip(long spans, long now) {
    blindSpots.add(BlindSpot.Reason.OVERLOAD, spans);
    rules.onSpansSkipped(now);
  }

  /**
   * Records an interval in which the backend may not have accepted spans. Until a node sends again
   * or its grace period ends, it is not reported as silent, and open findings do not expire.
   *
   * <p>Call it before the evaluation at {@code until}, once for each part of a longer interruption.
   */
  public void interrupt(long from, long until) {
    nodes.onInterruption(from, until);
  }

  /** Evaluates the rules, and returns the findings that have changed. */
  public List<Finding> evaluate(long now) {
    evaluatedAt = now;
    DiagnosisSettings current = source.current();
    if (!current.equals(settings)) {
      settings = current;
      watched.closeIgnoredKinds(settings, now);
      watched.forgetIgnoredServices(settings, now);
      rules.apply(current);
    }
    if (nodes.nodesInGracePeriod() > 0) {
      log.suspendTimers(now);
    }
    rules.evaluate(now);
    return log.flush(now);
  }

  /**
   * Stops tracking a node, or the subject of a finding about missing data, and ends its findings.
   * Returns false if the name is unknown.
   */
  public boolean forget(MeshId mesh, String node) {
    boolean isKnown = knows(mesh, node);
    watched.forget(mesh, node, evaluatedAt);
    return isKnown;
  }

  /**
   * Closes a finding as the new normal, if it is {@link Finding#isAcceptable acceptable}.
   *
   * @param by the operator's name; not empty
   */
  public void accept(FindingKey findingKey, String by) {
    Optional<Finding> accepted = log.accept(findingKey, by);
    if (accepted.isPresent()) {
      rules.accept(accepted.get().report(), evaluatedAt);
      log.affectedBy(findingKey).forEach(each -> accept(each, by));
    }
  }

  public boolean knows(MeshId mesh, String node) {
    return nodes.contains(mesh, node)
        || nodeNames().getOrDefault(mesh, Collections.emptySortedSet()).contains(node);
  }

  /** Returns the node names of each mesh, as {@link #forget} expects them. */
  public SortedMap<MeshId, SortedSet<String>> nodeNames() {
    return watched.names(evaluatedAt);
  }

  /** The consumer groups that are still reported, with their lag. The result is a copy. */
  public SortedMap<MeshId, List<GroupLag>> consumerGroups(long now) {
    return rules.consumerGroups(now);
  }

  /** Reads the figures of all clusters and services. Takes time proportional to their size. */
  public VitalsSnapshot vitals(long now) {
    return rules.vitals(now).orElse(VitalsSnapshot.NONE);
  }

  /** The latest findings, oldest first. */
  public List<Finding> findings() {
    return log.history().findings();
  }

  /**
   * The latest withdrawn findings. {@link #restore} and {@link #adopt} take them among the others.
   */
  public List<Finding> withdrawn() {
    return log.history().withdrawn();
  }

  /** Computes the coverage. Takes time proportional to the number of nodes. */
  public Coverage coverage(long now) {
    SortedMap<MeshId, Integer> nodesByMesh = new TreeMap<>();
    int learning = 0;
    List<String> withoutPeers = new ArrayList<>();
    Set<NodeKey> silent = new HashSet<>();
    nodes
        .expected()
        .overdue(now)
        .forEach(
            service -> {
              nodesByMesh.putIfAbsent(service.mesh(), 0);
              service.expectedSenders().forEach(each -> silent.add(each.key()));
            });
    for (Node node : nodes.all()) {
      if (node.state() != NodeState.LEFT && !silent.contains(node.key())) {
        nodesByMesh.merge(node.mesh(), 1, Integer::sum);
        learning += node.isUp() && !node.activity().hasBaseline() ? 1 : 0;
        if (!node.hasPeers() && !node.isMessagingClient() && !node.activity().hasPeriod()) {
          withoutPeers.add(node.name());
        }
      }
    }
    nodes.watchedOnly().forEach(node -> nodesByMesh.merge(node.mesh(), 1, Integer::sum));
    rules.countBlindSpots(now);
    blindSpots.set(BlindSpot.Reason.IGNORED_KINDS, settings.ignoredKinds().size());
    blindSpots.set(BlindSpot.Reason.INVALID_SETTINGS, source.isOutdated() ? 1 : 0);
    blindSpots.set(BlindSpot.Reason.INTERRUPTED, nodes.nodesInGracePeriod());
    blindSpots.set(BlindSpot.Reason.NO_DATA, silent.size());
    blindSpots.set(BlindSpot.Reason.STILL_LEARNING, learning);
    blindSpots.set(BlindSpot.Reason.WITHOUT_PEERS, withoutPeers.size());
    return new Coverage(
        nodesByMesh,
        rules.isForming(now),
        Stream.concat(rules.namedBlindSpots(), blindSpots.list().stream())
            .map(
                it ->
                    it.reason() == BlindSpot.Reason.WITHOUT_PEERS
                        ? BlindSpot.withoutPeers(withoutPeers)
                        : it)
            .toList(),
        rules.health(now),
        rules.profiles().summaries(now));
  }

  /** Returns a copy of the span with only the fields that rules read, to save memory. */
  Span reduce(Span span, Resource resource) {
    return rules.reduce(span, resource);
  }
}
