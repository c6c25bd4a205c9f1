package io.meshspan.query.ring;

import io.meshspan.model.ring.PeerStatus;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.model.ring.TableStatus;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The newest reports of one node. They are added in the order of their times. */
final class NodeReports {
  /** As for brokers: longer than the delay of an exporter's batch. */
  static final long MAX_AGE = Duration.ofSeconds(10).toNanos();

  /** Healthy peers and tables are not reported, so a report that is not repeated expires. */
  private static final long MAX_DETAIL_AGE = Duration.ofSeconds(5).toNanos();

  private static final int MAX_DETAILS = 64;

  /** The status of a peer or table. */
  record Detail<T>(long at, TraceId trace, T status) {}

  private final Map<String, Detail<PeerStatus>> peers = new TreeMap<>();
  private final Map<String, Detail<TableStatus>> tables = new TreeMap<>();

  private RingMember.Report last;

  NodeReports(RingMember.Report first) {
    this.last = first;
  }

  void add(RingMember.Report report) {
    last = report;
    peers.values().removeIf(each -> report.at() - each.at() >= MAX_DETAIL_AGE);
    tables.values().removeIf(each -> report.at() - each.at() >= MAX_DETAIL_AGE);
  }

  /** Returns false if there are too many peers. */
  boolean addPeer(Detail<PeerStatus> report) {
    return put(peers, report.status().peer(), report);
  }

  /** Returns false if there are too many tables. */
  boolean addTable(Detail<TableStatus> report) {
    return put(tables, report.status().table(), report);
  }

  private static <T> boolean put(Map<String, T> reports, String name, T report) {
    boolean fits = reports.size() < MAX_DETAILS || reports.containsKey(name);
    if (fits && !name.isEmpty()) {
      reports.put(name, report);
    }
    return fits;
  }

  RingMember.Report last() {
    return last;
  }

  RingStatus status() {
    return last.status();
  }

  Map<String, Detail<PeerStatus>> peers() {
    return peers;
  }

  Collection<Detail<TableStatus>> tables() {
    return tables.values();
  }

  boolean isCurrentAt(long time) {
    return time - last.at() <= MAX_AGE;
  }

  /** An earlier wait does not count: it may be for a peer that was silent, and is back. */
  boolean isSlow(String peer) {
    Detail<PeerStatus> report = peers.get(peer);
    return report != null
        && last.at() - report.at() < RingReplay.INTERVAL / 2
        && report.status().isSlowFor(status());
  }
}
