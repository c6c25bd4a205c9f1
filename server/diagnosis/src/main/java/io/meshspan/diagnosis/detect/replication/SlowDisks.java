package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.REPLICATION_DISK_OPERATION;
import static io.meshspan.model.names.EnumValues.REPLICATION_DISK_OPERATION_APPEND;
import static io.meshspan.model.names.EnumValues.REPLICATION_DISK_OPERATION_READ;

import io.meshspan.diagnosis.baseline.rhythm.Rhythm;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeActivity;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds {@code slow-disk}: a server whose flushes, appends or reads stay slow, or keep stalling.
 */
public final class SlowDisks {

  /** A consumer that is behind reads what is not in the page cache. */
  private static final long SLOW_READ = 500 * MILLI;

  /** A flush is slow if it takes this many times as long as usual, here or on the peers. */
  private static final int FACTOR = 5;

  private static final long KEEP_OPEN = 10 * SECOND;

  /** A node records a pause within this time of its end. */
  private static final long PAUSE_REPORT_DELAY = 1500 * MILLI;

  /** A node records at most one pause a second. */
  private static final int PAUSES_KEPT = 16;

  /** A peer counts as slow for this long, since its spans may arrive later. */
  private static final long RECENT = 6 * SECOND;

  private static final int MAX_PEERS = 32;

  private enum Operation {
    APPEND(Sentence.AN_APPEND),
    READ(Sentence.A_READ),
    FLUSH(Sentence.A_FLUSH);

    final Sentence words;

    Operation(Sentence words) {
      this.words = words;
    }
  }

  private static final class Server {
    final Map<Operation, SlowOperations> disks = new EnumMap<>(Operation.class);
    long usualFlush = -1;
    boolean hasFlushed;
    long fastFlushAt = NEVER;

    /** Appends and reads are reported only if they are slow, so a status shows that none is. */
    long statusAt = NEVER;

    final Deque<Span> pauses = new ArrayDeque<>();
  }

  private final Reporter reporter;
  private final NodeChecks checks;

  private final Map<Node, Server> servers = new LinkedHashMap<>();
  private final Deque<Pending> pending = new ArrayDeque<>();
  private long cleanedAt;

  private record Pending(Operation operation, ReceivedSpan slow) {}

  public SlowDisks(Nodes nodes, Reporter reporter) {
    this.checks = new NodeChecks(nodes, reporter);
    this.reporter = reporter;
  }

  private long threshold(Node node) {
    return Math.max(
        reporter.limits(node.findingKey(KindNames.SLOW_DISK)).nanos(Limit.THRESHOLD),
        reporter.settings().minSlowdown().toNanos());
  }

  public void onFlush(Span span, Node node, long now) {
    Server server = servers.computeIfAbsent(node, any -> new Server());
    server.hasFlushed = true;
    long nanos = span.durationNanos();
    if (nanos >= threshold(node)
        && nanos >= FACTOR * usualFlush(node).orElse(SECOND / FACTOR)
        && !isAccepted(Operation.FLUSH, span, node)) {
      add(Operation.FLUSH, span, node, now);
      return;
    }
    server.fastFlushAt = now;
    if (alertOf(node).isEmpty()) {
      server.usualFlush =
          server.usualFlush < 0 ? nanos : server.usualFlush + (nanos - server.usualFlush) / 32;
    }
  }

  public void onStatus(Span span, Node node, long now) {
    if (!node.isWatched() && Brokers.isActive(new ReceivedSpan(node, span, now))) {
      servers.computeIfAbsent(node, any -> new Server()).statusAt = now;
    }
  }

  private Optional<FindingReport> alertOf(Node node) {
    return reporter.find(node.findingKey(KindNames.SLOW_DISK)).filter(each -> !each.isHint());
  }

  /** Takes the present durations as normal. Twice as much is slow again. */
  public void onAccepted(FindingReport accepted, long now) {
    servers.forEach(
        (node, server) -> {
          if (node.findingKey(KindNames.SLOW_DISK).equals(accepted.findingKey())) {
            // A rhythm learns nothing during an alert.
            long at = node.activity().spanTime(now) + MINUTE;
            server.disks.forEach(
                (operation, disk) ->
                    acceptedOf(operation, node).add(at, at + disk.longest(), Rhythm.MAX_MEMORY));
            server.disks.clear();
            pending.removeIf(each -> each.slow().node().equals(node));
          }
        });
  }

  private Rhythm acceptedOf(Operation operation, Node node) {
    return reporter.rhythms().of(node.findingKey(KindNames.SLOW_DISK), operation.name());
  }

  private boolean isAccepted(Operation operation, Span span, Node node) {
    return span.durationNanos() < 2 * acceptedOf(operation, node).longest(span.endEpochNanos());
  }

  /** The lower of its own and its peers' median, so that a disk that was always slow is found. */
  private OptionalLong usualFlush(Node node) {
    OptionalLong beforeAlert =
        alertOf(node).stream()
            .flatMap(it -> it.criteria().stream())
            .filter(it -> it.name().equals(SpanNames.RAFT_LOG_FLUSH) && !it.value().isEmpty())
            .mapToLong(Criterion::number)
            .min();
    if (beforeAlert.isPresent()) {
      return beforeAlert;
    }
    long[] peers =
        peersOf(node, Operation.FLUSH).stream()
            .mapToLong(each -> each.usualFlush)
            .filter(each -> each >= 0)
            .sorted()
            .toArray();
    return LongStream.of(
            servers.get(node).usualFlush, peers.length == 0 ? -1 : peers[peers.length / 2])
        .filter(each -> each >= 0)
        .min();
  }

  /** Ignores flushes: a full segment is flushed in the background, and slowly on any disk. */
  public void onSlowIo(Span span, Node node, long now) {
    String operation = Attributes.text(span, REPLICATION_DISK_OPERATION);
    if (operation.equals(REPLICATION_DISK_OPERATION_APPEND)
        && span.durationNanos() >= threshold(node)) {
      add(Operation.APPEND, span, node, now);
    } else if (operation.equals(REPLICATION_DISK_OPERATION_READ)
        && span.durationNanos() >= Math.max(threshold(node), SLOW_READ)) {
      add(Operation.READ, span, node, now);
    }
  }

  private void add(Operation operation, Span span, Node node, long now) {
    if ((node.isPastStartup(now) || alertOf(node).isPresent())
        && !isAccepted(operation, span, node)
        && pending.size() < Nodes.MAX_NODES) {
      pending.addLast(new Pending(operation, new ReceivedSpan(node, span, now)));
    }
  }

  public void onPause(Span span, Node node, long now) {
    Server server = servers.get(node);
    if (server != null) {
      server.pauses.addLast(span);
      if (server.pauses.size() > PAUSES_KEPT) {
        server.pauses.removeFirst();
      }
      server.disks.values().forEach(disk -> disk.removeOverlapping(span));
    }
  }

  public void evaluate(long now) {
    Set<Node> changed = new LinkedHashSet<>();
    for (Iterator<Pending> each = pending.iterator(); each.hasNext(); ) {
      Pending next = each.next();
      ReceivedSpan operation = next.slow();
      if (!mayBePause(operation, now)) {
        each.remove();
        // Skips it if the node was frozen meanwhile without reporting a pause.
        if (operation.node().steadyAt() <= operation.at() - operation.span().durationNanos()) {
          accept(next, now);
          changed.add(operation.node());
        }
      }
    }
    changed.forEach(node -> evaluate(node, servers.get(node), now));
    checks.verify(KindNames.SLOW_DISK, servers, SlowDisks::healthOf, now);
    if (now - cleanedAt > MINUTE) {
      cleanedAt = now;
      servers.keySet().removeIf(Node::isRetired);
    }
  }

  /** Each type of span that has shown the fault must show its end. */
  private static Health healthOf(FindingReport open, Server server) {
    Map<String, Long> observedAt =
        Map.of(
            SpanNames.RAFT_LOG_FLUSH,
            server.fastFlushAt,
            SpanNames.REPLICATION_SLOW_IO,
            server.statusAt);
    return Health.ofAll(
        Stream.concat(
                open.criteria().stream().map(Criterion::name),
                open.evidence().stream().map(SpanRef::name))
            .filter(observedAt::containsKey)
            .map(name -> Health.healthy(observedAt.get(name))));
  }

  /** Whether the span of a pause that has prolonged an operation may still be on its way. */
  private static boolean mayBePause(ReceivedSpan operation, long now) {
    NodeActivity activity = operation.node().activity();
    return operation.span().durationNanos() >= SECOND / 2
        && activity.spanTime(activity.lastSeenAt()) - operation.span().endEpochNanos()
            < PAUSE_REPORT_DELAY
        && now - operation.at() < MINUTE;
  }

  private void accept(Pending next, long now) {
    Server server = servers.computeIfAbsent(next.slow().node(), any -> new Server());
    SlowOperations disk =
        server.disks.computeIfAbsent(next.operation(), any -> new SlowOperations());
    disk.add(next.slow());
    server.pauses.forEach(disk::removeOverlapping);
    Optional<FindingReport> alert = alertOf(next.slow().node());
    if (alert.filter(open -> open.confidence() == Confidence.VERY_LIKELY).isPresent()) {
      disk.clearStalls();
    } else if (alert.isPresent() && next.slow().span().durationNanos() >= SlowOperations.STALL) {
      // Earlier stalls may be forgotten.
      reporter.answer(alert.get().findingKey(), Health.FAULTY, now);
    }
  }

  private void evaluate(Node node, Server server, long now) {
    List<Statement> parts = new ArrayList<>();
    List<ReceivedSpan> evidence = new ArrayList<>();
    server.disks.forEach(
        (operation, disk) -> {
          List<ReceivedSpan> series =
              disk.sustainedSeries(
                  !reporter.isOpen(node.findingKey(KindNames.SLOW_DISK))
                      && arePeersSlow(node, operation, now));
          if (!series.isEmpty() && disk.wasSlowSince(now - KEEP_OPEN)) {
            disk.clearStalls();
            evidence.addAll(series);
            Statement takes = Sentence.TAKES.with(operation.words.with(), median(series));
            OptionalLong usual =
                operation == Operation.FLUSH ? usualFlush(node) : OptionalLong.empty();
            parts.add(
                usual.isPresent()
                    ? Sentence.INSTEAD_OF.with(takes, Duration.ofNanos(usual.getAsLong()))
                    : takes);
          }
        });
    if (!parts.isEmpty()) {
      report(
          node,
          Confidence.VERY_LIKELY,
          Sentence.SLOW_DISK.with(node, parts),
          evidence,
          Math.max(KEEP_OPEN, 2 * median(evidence).toNanos()),
          now);
      return;
    }
    server.disks.forEach(
        (operation, disk) -> {
          List<ReceivedSpan> stalls = disk.repeatedStalls();
          if (!stalls.isEmpty() && disk.wasSlowSince(now - KEEP_OPEN)) {
            Duration within =
                Duration.ofNanos(
                    stalls.get(stalls.size() - 1).span().endEpochNanos()
                        - stalls.get(0).span().startEpochNanos());
            Statement statement =
                Sentence.DISK_STALLS.with(
                    node, stalls.size(), within, operation.words.with(), median(stalls));
            // A replay of old records has such reads, and only its own consumer waits for them.
            Confidence confidence =
                operation == Operation.READ ? Confidence.POSSIBLE : Confidence.LIKELY;
            report(node, confidence, statement, stalls, 2 * MINUTE, now);
          }
        });
  }

  /** In a large cluster, only a few dedicated controllers flush a log. */
  private List<Server> peersOf(Node node, Operation operation) {
    return node.peersAndSelf().stream()
        .filter(each -> !each.equals(node))
        .map(servers::get)
        .filter(Objects::nonNull)
        .filter(each -> operation != Operation.FLUSH || each.hasFlushed)
        .limit(MAX_PEERS)
        .toList();
  }

  private boolean arePeersSlow(Node node, Operation operation, long now) {
    List<Server> peers = peersOf(node, operation);
    long slowPeers =
        peers.stream()
            .map(each -> each.disks.get(operation))
            .filter(disk -> disk != null && disk.wasSlowSince(now - RECENT))
            .count();
    return 2 * slowPeers > peers.size();
  }

  private static Duration median(List<ReceivedSpan> operations) {
    long[] sorted =
        operations.stream().mapToLong(each -> each.span().durationNanos()).sorted().toArray();
    return Duration.ofNanos(sorted[sorted.length / 2]);
  }

  private void report(
      Node node,
      Confidence confidence,
      Statement statement,
      List<ReceivedSpan> evidence,
      long keepFor,
      long now) {
    long since =
        evidence.stream().mapToLong(each -> each.span().startEpochNanos()).min().orElseThrow();
    long until =
        evidence.stream().mapToLong(each -> each.span().endEpochNanos()).max().orElseThrow();
    List<SpanRef> spans = evidence.stream().limit(3).map(ReceivedSpan::ref).toList();
    String usual = usualFlush(node).stream().mapToObj(Long::toString).findAny().orElse("");
    List<Criterion> criteria = new ArrayList<>(List.of(Criterion.hold(keepFor)));
    for (ReceivedSpan each : evidence) {
      String name = each.span().name();
      criteria.add(new Criterion(node.name(), name, usual, name.equals(SpanNames.RAFT_LOG_FLUSH)));
    }
    FindingKey key = node.findingKey(KindNames.SLOW_DISK);
    reporter.report(
        new Detection(key, confidence, since, until, statement, spans, criteria), keepFor, now);
  }
}
