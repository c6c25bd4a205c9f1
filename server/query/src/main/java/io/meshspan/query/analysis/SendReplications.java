package io.meshspan.query.analysis;

import static io.meshspan.model.names.SpanNames.REPLICATION_APPEND;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.CommitCandidate.Match;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the commit that replicated a producer's record. Records carry no trace context and brokers
 * trace few batches, so the result is the best match by topic, partition, offset and time.
 */
public final class SendReplications {
  private static final long MAX_GAP = Duration.ofMinutes(1).toNanos();

  /** Brokers end a commit's span after five seconds. */
  private static final long MAX_COMMIT = Duration.ofSeconds(10).toNanos();

  private static final int MAX_SENDS = 50;

  private SendReplications() {}

  /**
   * The commit for a send.
   *
   * @param otherMeshes other clusters with such a topic, to which the record may have gone instead
   */
  public record Found(
      @JsonUnwrapped CommitCandidate candidate, @JsonIgnore Waits waits, List<MeshId> otherMeshes) {
    @JsonProperty
    CommitWaits commit() {
      return new CommitWaits(candidate.commit(), waits);
    }
  }

  record CommitWaits(@JsonUnwrapped PartitionCommit commit, @JsonUnwrapped Waits waits) {}

  /**
   * What a commit waited for.
   *
   * @param follower the slowest in-sync follower; empty if it waited for none
   */
  public record Waits(
      String leader,
      long appendNanos,
      Optional<String> follower,
      @Json.OmitUnknown long fetchNanos) {
    private static Waits of(Trace commit, QueryService queries) {
      Span root = commit.spans().get(0);
      long append = 0;
      Optional<Span> fetch = Optional.empty();
      for (CriticalPath.Section section : CriticalPath.of(commit).sections()) {
        Span span = section.span();
        if (Followers.isFetch(span)) {
          fetch = Optional.of(span);
        } else if (span.name().equals(REPLICATION_APPEND)) {
          append = span.durationNanos();
        }
      }
      Optional<String> follower = fetch.flatMap(Followers::awaitedIn);
      return new Waits(
          NodeNames.of(queries, commit.spans()).apply(root),
          append,
          follower,
          follower.isPresent() ? fetch.orElseThrow().durationNanos() : SpanFields.ABSENT);
    }
  }

  /** The commits for the 50 longest sends of a trace, longest send first. */
  public static List<Found> of(Trace trace, QueryService queries) throws IOException {
    return of(trace, span -> true, queries);
  }

  /** Finds the commits for the sends that a predicate selects. */
  public static List<Found> of(Trace trace, Predicate<Span> spans, QueryService queries)
      throws IOException {
    List<Search> searches =
        trace.spans().stream()
            .filter(spans)
            .flatMap(span -> ProducerSend.of(span).stream())
            .sorted(Comparator.comparingLong(send -> -send.span().durationNanos()))
            .limit(MAX_SENDS)
            .map(Search::new)
            .toList();
    if (searches.isEmpty()) {
      return List.of();
    }
    offerCommits(searches, queries);
    Map<TraceId, Waits> waits = new HashMap<>();
    List<Found> found = new ArrayList<>();
    for (Search search : searches) {
      List<CommitCandidate> best = search.bestOfEachCluster();
      if (best.isEmpty()) {
        continue;
      }
      TraceId id = best.get(0).commit().traceId();
      if (!waits.containsKey(id)) {
        queries
            .whileReading(trace)
            .trace(id, commit -> waits.put(id, Waits.of(SharedSpanIds.separate(commit), queries)));
      }
      if (waits.containsKey(id)) {
        found.add(
            new Found(
                best.get(0),
                waits.get(id),
                best.stream().skip(1).map(each -> each.commit().mesh()).toList()));
      }
    }
    return found;
  }

  private static void offerCommits(List<Search> searches, QueryService queries) {
    Map<String, List<Search>> byTopic =
        searches.stream().collect(Collectors.groupingBy(each -> each.send.topic()));
    long first = Long.MAX_VALUE;
    long last = 0;
    for (Search search : searches) {
      first = Math.min(first, search.send.span().startEpochNanos());
      last = Math.max(last, search.send.span().endEpochNanos());
    }
    SpanPredicate ofTopics =
        new SpanPredicate.OnAttribute(
            Set.of(SpanPredicate.Place.SPAN),
            PartitionCommit.TOPIC,
            topic -> byTopic.containsKey(topic.text()));
    PartitionCommit.COLUMNS.read(
        queries,
        new TimeRange(first, Math.max(first, last)).widenedBy(MAX_GAP + MAX_COMMIT),
        new SpanPredicate.OnName(PartitionCommit.NAME::equals).and(ofTopics),
        (span, fields) -> {
          MeshId mesh = queries.nodes().processOf(span.series().resource()).mesh();
          PartitionCommit.of(span, fields, mesh)
              .ifPresent(
                  commit ->
                      byTopic
                          .getOrDefault(commit.topic(), List.of())
                          .forEach(search -> search.offer(commit)));
        });
  }

  /** The best commits for one send so far. */
  private static final class Search {
    private final ProducerSend send;
    private final Map<MeshId, CommitCandidate> best = new HashMap<>();
    private final Set<MeshId> contradicting = new HashSet<>();

    Search(ProducerSend send) {
      this.send = send;
    }

    void offer(PartitionCommit commit) {
      CommitCandidate candidate = new CommitCandidate(send, commit);
      if (Math.abs(candidate.gap()) > MAX_GAP) {
        return;
      }
      if (candidate.contradictsSend()) {
        contradicting.add(commit.mesh());
      }
      best.merge(
          commit.mesh(),
          candidate,
          (one, other) -> CommitCandidate.IN_CLUSTER.compare(one, other) <= 0 ? one : other);
    }

    /**
     * The most likely first. The cluster's ID decides, or else a batch with the record's offset.
     */
    List<CommitCandidate> bestOfEachCluster() {
      if (best.keySet().stream().anyMatch(send::isKnownToGoTo)) {
        best.keySet().removeIf(mesh -> !send.isKnownToGoTo(mesh));
        contradicting.clear();
      }
      boolean hasRecord = best.values().stream().anyMatch(each -> each.match() == Match.RECORD);
      return best.values().stream()
          .filter(
              each ->
                  hasRecord
                      ? each.match() == Match.RECORD
                      : !contradicting.contains(each.commit().mesh()))
          .sorted(CommitCandidate.AMONG_CLUSTERS)
          .toList();
    }
  }
}
