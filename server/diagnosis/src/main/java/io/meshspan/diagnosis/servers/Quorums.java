package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import io.meshspan.diagnosis.verdict.Verdict;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The consensus groups that report {@code raft.status}. Finds {@code no-leader}, {@code
 * lost-leader}, {@code stalled-log} and {@code expired-sessions}.
 */
public final class Quorums {
  /** Clients crash, so a few sessions expire in any cluster. */
  private static final int MANY_SESSIONS = 10;

  /** Sessions of one cause expire within their timeouts of each other. */
  private static final long ONE_WAVE = 30 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final long noLeaderFor;
  private final Map<Key, Quorum> groups = new LinkedHashMap<>();
  private final Map<Key, Wave> waves = new HashMap<>();

  /** There are few protocols, and a server has one group of each. */
  private record Key(MeshId mesh, boolean isZab) {
    static Key of(Span span, Node node) {
      return new Key(node.mesh(), Attributes.text(span, "raft.protocol").equals("zab"));
    }
  }

  private record Wave(Latest first, long sessions) {}

  public Quorums(Nodes nodes, Reporter reporter, long noLeaderFor) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.noLeaderFor = noLeaderFor;
  }

  /** Whether a span is of a group that reports its status, and so is judged here. */
  public static boolean covers(Span span) {
    return !Attributes.text(span, "raft.protocol").isEmpty();
  }

  /** What a sentence calls the group of a span that this class {@link #covers}. */
  public static Statement nameOf(Span span) {
    return (Attributes.text(span, "raft.protocol").equals("zab")
            ? Sentence.ENSEMBLE
            : Sentence.METADATA_QUORUM)
        .with();
  }

  public void onStatus(Span span, Node node, long now) {
    if (covers(span)) {
      groups
          .computeIfAbsent(
              Key.of(span, node),
              key -> new Quorum(nodes, reporter, key.mesh(), nameOf(span), noLeaderFor, now))
          .onStatus(span, node, now);
    }
  }

  public void onSessionExpiry(Span span, Node node, long now) {
    Key key = Key.of(span, node);
    Latest expiry = new Latest(node, span, now);
    Topic topic = Topic.of(node.mesh(), "expired-sessions", Subject.Whole.MESH);
    Wave wave =
        waves.merge(
            key,
            new Wave(expiry, expiry.count("raft.sessions.count")),
            (old, one) -> new Wave(old.first(), old.sessions() + one.sessions()));
    boolean followsFault =
        groups.containsKey(key) && groups.get(key).wasTroubledSince(now - ONE_WAVE);
    if (wave.sessions() >= MANY_SESSIONS || followsFault) {
      Statement statement =
          (wave.sessions() == 1 ? Sentence.EXPIRED_SESSION : Sentence.EXPIRED_SESSIONS)
              .with(wave.sessions());
      reporter.report(
          new Verdict(
              topic,
              Confidence.CERTAIN,
              wave.first().span().endEpochNanos(),
              span.endEpochNanos(),
              statement,
              List.of(expiry.ref())),
          now);
    }
  }

  /** Whether a broker has lost KRaft's leader, so that its view of the cluster is old. */
  boolean isCutOff(Node node) {
    Quorum group = groups.get(new Key(node.mesh(), false));
    return group != null && group.isCutOff(node);
  }

  public void evaluate(long now) {
    groups.values().removeIf(group -> !group.evaluate(now));
    waves.values().removeIf(wave -> now - wave.first().at() > ONE_WAVE);
  }
}
