package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_HANDSHAKE_PROBLEM;
import static io.meshspan.model.names.AttributeNames.MESH_HANDSHAKE_REJECTED_ID;
import static io.meshspan.model.names.AttributeNames.MESH_PEER_ID;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_CERTIFICATE;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_EXPIRED;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_HOST_NAME;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_LOGIN;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_NOT_YET_VALID;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_TLS;
import static io.meshspan.model.names.EnumValues.MESH_HANDSHAKE_PROBLEM_UNTRUSTED;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Episode;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.replication.FaultyPairs;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds {@code failed-handshake}: a node whose login or certificate its peers reject, or that
 * rejects those of several peers.
 */
public final class Handshakes {

  /** Failures that are further apart do not continue each other. */
  private static final long MAX_GAP = 12 * SECOND;

  private static final int MAX_REJECTIONS = 10_000;

  /** The sentences for a rejected node, the most specific problem first. */
  private static final List<Map.Entry<String, Sentence>> PROBLEMS =
      List.of(
          Map.entry(MESH_HANDSHAKE_PROBLEM_EXPIRED, Sentence.REJECTED_EXPIRED),
          Map.entry(MESH_HANDSHAKE_PROBLEM_NOT_YET_VALID, Sentence.REJECTED_NOT_YET_VALID),
          Map.entry(MESH_HANDSHAKE_PROBLEM_HOST_NAME, Sentence.REJECTED_HOST_NAME),
          Map.entry(MESH_HANDSHAKE_PROBLEM_UNTRUSTED, Sentence.REJECTED_UNTRUSTED),
          Map.entry(MESH_HANDSHAKE_PROBLEM_CERTIFICATE, Sentence.REJECTED_CERTIFICATE),
          Map.entry(MESH_HANDSHAKE_PROBLEM_LOGIN, Sentence.REJECTED_LOGIN),
          Map.entry(MESH_HANDSHAKE_PROBLEM_TLS, Sentence.REJECTED_TLS));

  /** {@code problem} is an index of {@link #PROBLEMS}. */
  private record Rejection(MeshId mesh, String rejected, String by, int problem) {}

  private final Nodes nodes;
  private final Certificates certificates;
  private final Reporter reporter;
  private final SustainedFindings findings;
  private final Map<Rejection, Episode<ReceivedSpan>> rejections = new LinkedHashMap<>();

  /** When the nodes of open findings last showed that they work with their peers. */
  private final Map<Node, Long> workedAt = new HashMap<>();

  public Handshakes(Nodes nodes, Certificates certificates, Reporter reporter) {
    this.nodes = nodes;
    this.certificates = certificates;
    this.reporter = reporter;
    this.findings = new SustainedFindings(reporter);
  }

  public void onFailure(Span span, Node node, long now) {
    String peer = Brokers.nameIn(span, MESH_PEER_ID);
    String rejected = Brokers.nameIn(span, MESH_HANDSHAKE_REJECTED_ID);
    int problem =
        PROBLEMS.stream()
            .map(Map.Entry::getKey)
            .toList()
            .indexOf(Attributes.text(span, MESH_HANDSHAKE_PROBLEM));
    if (peer.isEmpty() || rejected.isEmpty() || problem < 0) {
      return;
    }
    Rejection rejection =
        rejected.equals(peer)
            ? new Rejection(node.mesh(), peer, node.name(), problem)
            : new Rejection(node.mesh(), node.name(), peer, problem);
    ReceivedSpan failure = new ReceivedSpan(node, span, now);
    if (rejections.containsKey(rejection) || reporter.admits(rejections.size(), MAX_REJECTIONS)) {
      rejections
          .computeIfAbsent(rejection, any -> new Episode<>(failure.end()))
          .add(failure, failure.end(), 0, Limits.DEFAULTS);
    }
  }

  public void onSpan(Span span, Node node, long now) {
    if (!workedAt.isEmpty() && !node.isWatched() && !Nodes.RUNTIME_SPANS.contains(span.name())) {
      workedAt.replace(node, now);
    }
  }

  public void evaluate(long now) {
    rejections.values().removeIf(each -> now - each.latest().at() > MAX_GAP);
    rejections.keySet().stream()
        .collect(Collectors.groupingBy(Rejection::mesh, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (mesh, all) ->
                FaultyPairs.byCause(
                        all,
                        Rejection::rejected,
                        Rejection::by,
                        name -> certificates.expiryOf(mesh, name, now).isPresent())
                    .forEach((cause, own) -> report(mesh, cause, own, now)));
    findings.forgetUnseen();
    if (reporter.open(KindNames.FAILED_HANDSHAKE).isEmpty()) {
      workedAt.clear();
    }
    reporter.verify(KindNames.FAILED_HANDSHAKE, this::healthOf, now);
  }

  /** Failures also end when a node stops, so both ends must work, as far as they send spans. */
  private Health healthOf(FindingReport open) {
    String cause = open.subjects().get(0).text();
    Set<String> ends =
        Stream.concat(
                open.criteria().stream().map(Criterion::node),
                open.evidence().stream().map(SpanRef::node))
            .collect(Collectors.toSet());
    if (rejections.keySet().stream()
        .anyMatch(
            it ->
                it.mesh().equals(open.mesh())
                    && (it.rejected().equals(cause)
                        || (it.by().equals(cause) && ends.contains(it.rejected()))))) {
      return Health.FAULTY;
    }
    Function<String, Health> ofNode =
        name ->
            nodes.healthOf(
                open.mesh(),
                name,
                node -> Health.healthy(workedAt.computeIfAbsent(node, any -> NEVER)));
    Optional<Health> ofPeers =
        ends.stream()
            .filter(it -> !it.equals(cause))
            .map(ofNode)
            .filter(it -> !it.equals(Health.GONE))
            .max(Comparator.comparingLong(Health::observedAt));
    Health own = ofNode.apply(cause);
    return own.equals(Health.GONE)
        ? ofPeers.orElse(own)
        : Health.ofAll(Stream.of(own, ofPeers.orElse(own)));
  }

  private void report(MeshId mesh, String cause, List<Rejection> own, long now) {
    FindingKey key =
        FindingKey.of(mesh, KindNames.FAILED_HANDSHAKE, new Subject.OfNode(cause, true));
    List<Episode<ReceivedSpan>> series = own.stream().map(rejections::get).toList();
    if (series.stream().noneMatch(each -> each.hasLasted(reporter.limits(key)))) {
      return;
    }
    findings.accept(
        new Detection(
            key,
            Confidence.CERTAIN,
            series.stream().mapToLong(Episode::since).min().orElseThrow(),
            series.stream().mapToLong(Episode::until).max().orElseThrow(),
            statement(mesh, cause, own, now),
            series.stream().limit(3).map(each -> each.first().ref()).toList(),
            own.stream()
                .flatMap(it -> Stream.of(it.rejected(), it.by()))
                .map(it -> Criterion.of(it, ""))
                .toList()),
        own.size(),
        Limits.DEFAULTS,
        now);
  }

  private Statement statement(MeshId mesh, String cause, List<Rejection> own, long now) {
    List<Rejection> ofCause = own.stream().filter(each -> each.rejected().equals(cause)).toList();
    List<Rejection> told = ofCause.isEmpty() ? own : ofCause;
    Sentence sentence =
        PROBLEMS.get(told.stream().mapToInt(Rejection::problem).min().orElseThrow()).getValue();
    List<String> peers =
        told.stream()
            .map(each -> ofCause.isEmpty() ? each.rejected() : each.by())
            .distinct()
            .sorted()
            .toList();
    if (sentence == Sentence.REJECTED_TLS) {
      return sentence.with(cause, peers);
    }
    boolean isLogin = sentence == Sentence.REJECTED_LOGIN;
    if (ofCause.isEmpty()) {
      return (isLogin ? Sentence.REJECTS_LOGINS : Sentence.REJECTS_CERTIFICATES).with(cause, peers);
    }
    return certificates
        .expiryOf(mesh, cause, now)
        .filter(date -> !isLogin)
        .map(date -> Sentence.REJECTED_EXPIRED_ON.with(cause, peers, date))
        .orElseGet(() -> sentence.with(cause, peers));
  }
}
