package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Spans.attributes;

import io.meshspan.diagnosis.installation.RingMaintenance.State;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A Cassandra cluster in two data centres, with uneven load, nightly jobs and maintenance. */
final class CassandraRing implements Part {
  static final int BATCH = HOUR + HOUR / 2;

  private static final int LAST_DAY = 6 * DAY;
  private static final Fault SLOW_REPLICA = fault("slow-replica", nameOf(3), 2 * HOUR + 600);
  private static final Fault TOMBSTONES = fault("tombstone-reads", "shop.jobs", 3 * HOUR + 1_800);
  private static final Fault SLOW_DISK = fault("slow-disk", nameOf(2), 5 * HOUR + 600);
  private static final List<Attribute> NO_FAILURES =
      attributes("replication.requests.failed", 0, "replication.writes.dropped", 0);

  private final Random random = new Random(48);
  private final RingMaintenance maintenance;
  private final List<Member> members;
  private final PeerWaits waits;
  private List<List<Member>> datacenters;
  private List<Member> stopped;
  private int second;
  private Consumer<Span> spans;

  private static final class Member {
    final int index;
    final String name;
    final RingStorage storage;
    State state; // null before the first step
    String schema;
    Resource process;
    List<Attribute> description;
    double pause; // the seconds of its garbage collection in this second

    Member(int index) {
      this.index = index;
      name = nameOf(index);
      storage = new RingStorage(index);
    }
  }

  CassandraRing(int nodes) {
    if (nodes < 8) {
      throw new IllegalArgumentException("the ring needs at least 8 nodes, not " + nodes);
    }
    maintenance = new RingMaintenance(nodes);
    members = IntStream.rangeClosed(0, nodes).mapToObj(Member::new).toList();
    waits = new PeerWaits(members.size());
  }

  private static String nameOf(int node) {
    return String.format(Locale.ROOT, "cassandra-%08x", (node + 1) * 0x9e3779b1);
  }

  private static Fault fault(String kind, String subject, int timeOfDay) {
    return new Fault(kind, subject, LAST_DAY + timeOfDay, LAST_DAY + timeOfDay + 300);
  }

  @Override
  public List<Fault> faults() {
    return List.of(SLOW_REPLICA, TOMBSTONES, SLOW_DISK);
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    this.second = second;
    this.spans = spans;
    updateMembers();
    double daytime = 0.55 - 0.45 * Math.cos(2 * Math.PI * (second - 2 * HOUR) / DAY);
    List<Member> paused = collectGarbage(daytime);
    for (Member node : members) {
      if (node.state == State.NORMAL) {
        sendRequests(node, paused, daytime);
        reportTables(node);
      }
      if (node.state.isRunning()) {
        reportStatus(node, daytime);
        reportPeers(node);
        reportDisks(node);
      }
    }
  }

  private void updateMembers() {
    boolean hasChanged = false;
    for (Member node : members) {
      State old = node.state;
      node.state = maintenance.stateOf(node.index, second);
      String schema = maintenance.schemaOf(node.index, second);
      hasChanged |= node.state != old || !schema.equals(node.schema);
      node.schema = schema;
      if (node.state != old) {
        node.process = Spans.process("cassandra", node.name, maintenance.runOf(node.index, second));
      }
      if (old != null && old.isGossiping() != node.state.isGossiping()) {
        announce(node);
      }
      if (node.state.isRunning() && !node.state.isGossiping() && second % 20 == 0) {
        emit(node, "mesh.node_stop", List.of());
      }
    }
    if (hasChanged) {
      stopped = members.stream().filter(each -> each.state.isExpectedBack()).toList();
      datacenters = List.of(gossipingIn(0), gossipingIn(1));
      members.forEach(this::describe);
    }
  }

  private List<Member> gossipingIn(int datacenter) {
    return members.stream()
        .filter(each -> each.index % 2 == datacenter && each.state.isGossiping())
        .toList();
  }

  private void announce(Member node) {
    List<Member> peers =
        members.stream().filter(each -> each != node && each.state.isGossiping()).toList();
    boolean isUp = node.state.isGossiping();
    if (isUp) {
      emit(node, "mesh.node_start", List.of());
      discover(node, "discovered", peers);
    }
    peers.forEach(peer -> discover(peer, isUp ? "discovered" : "left", List.of(node)));
  }

  private void discover(Member node, String change, List<Member> peers) {
    List<Event> events =
        peers.stream()
            .map(
                peer ->
                    new Event(
                        "mesh.node." + change,
                        Spans.nanos(timeOf(node)),
                        attributes("mesh.peer.id", peer.name),
                        0))
            .toList();
    List<Attribute> count = attributes("mesh.nodes." + change, peers.size());
    spans.accept(span(node, "mesh.node_discovery", count).events(events).build());
  }

  private void describe(Member node) {
    int known = datacenters.get(0).size() + datacenters.get(1).size() + stopped.size();
    node.description =
        new ArrayList<>(
            attributes(
                "replication.node.state",
                node.state.name().toLowerCase(Locale.ROOT),
                "replication.datacenter",
                node.index % 2 == 0 ? "east" : "west",
                "replication.rack",
                "rack" + node.index % 3,
                "replication.node.address",
                "10.0.0." + (node.index + 1) + ":7000",
                "replication.schema.version",
                node.schema,
                "replication.peers.count",
                known - 1));
    node.description.addAll(NO_FAILURES);
    if (!stopped.isEmpty() && node.state.isGossiping()) {
      node.description.addAll(
          attributes(
              "replication.peers.stopped", stopped.stream().map(each -> each.name).toList()));
    }
  }

  /** The busiest node gets four times the load of the quietest. */
  private static double loadOf(Member node, double daytime) {
    return daytime * (1 + node.index % 7 / 2.0);
  }

  private List<Member> collectGarbage(double daytime) {
    List<Member> paused = new ArrayList<>();
    for (Member node : members) {
      if (node.state == State.NORMAL && random.nextDouble() < loadOf(node, daytime) / 600) {
        node.pause = Math.min(0.9, 0.1 + 0.1 * random.nextExponential());
        paused.add(node);
        if (node.pause >= 0.2) {
          List<Attribute> cause =
              attributes("mesh.pause.gc_time", node.pause, "jvm.gc.name", "G1 Young Generation");
          spans.accept(
              span(node, "mesh.node_pause", cause)
                  .times(Spans.nanos(timeOf(node) - node.pause), Spans.nanos(timeOf(node)))
                  .build());
        }
      }
    }
    return paused;
  }

  private void sendRequests(Member node, List<Member> paused, double daytime) {
    for (Member peer : paused) {
      double age = random.nextDouble() / 2; // of the pause, at the agent's next round
      if (areLocalPeers(node, peer) && age < peer.pause) {
        waits.add(peer.index, age);
      }
    }
    if (second % DAY >= BATCH && second % DAY < BATCH + HOUR) {
      readForBatchJob(node);
    }
    if (SLOW_REPLICA.isActive(second) && areLocalPeers(node, members.get(3))) {
      waits.addRequests(random, 3, 20 * loadOf(node, daytime), 1.8);
    }
    if (SLOW_DISK.isActive(second) && areLocalPeers(node, members.get(2))) {
      waits.add(2, Math.min(2, syncTime(members.get(2)) - 5));
    }
  }

  private static boolean areLocalPeers(Member node, Member peer) {
    return node != peer && node.index % 2 == peer.index % 2;
  }

  /** In the west, each node asks four neighbours. In the east, three nodes ask all others. */
  private void readForBatchJob(Member node) {
    List<Member> local = datacenters.get(node.index % 2);
    int place = node.index / 2;
    if (node.index % 2 == 1) {
      for (int step : new int[] {-2, -1, 1, 2}) {
        Member peer = local.get(Math.floorMod(place + step, local.size()));
        waits.addRequests(random, peer.index, loadOf(peer, 1), 0.3);
      }
    } else if (place < 3) {
      for (Member peer : local) {
        if (peer != node) {
          waits.addRequests(random, peer.index, 8 * loadOf(peer, 1) / local.size(), 0.5);
        }
      }
    }
  }

  /** The log is synced every ten seconds. About twice a day, one sync takes 5.2 s. */
  private double syncTime(Member node) {
    if (node.index == 2 && SLOW_DISK.isActive(second)) {
      return Math.min(9, second % 10 + 0.6);
    }
    int sinceSlowSync = (second + 770 * node.index) % (11 * HOUR);
    return sinceSlowSync <= 5 ? sinceSlowSync + 0.2 : second % 10 == 0 ? 0.012 : 0;
  }

  private void reportStatus(Member node, double daytime) {
    double sync = syncTime(node);
    double usual = waits.usual(datacenters.get(node.index % 2).size() - 1);
    List<Attribute> status = new ArrayList<>(node.description);
    status.addAll(
        attributes(
            "replication.peers.wait",
            usual + PeerWaits.IDLE * loadOf(node, daytime),
            "replication.writes.blocked",
            sync > 5.5 ? 32 : 0,
            "replication.log.sync_time",
            sync));
    if (node.state == State.NORMAL && (second + node.index) % 6 == 0) {
      status.addAll(node.storage.compactions(second));
    }
    emit(node, "replication.ring_status", status);
  }

  private void reportPeers(Member node) {
    waits.drain(
        (peer, wait) ->
            emit(
                node,
                "replication.peer_status",
                attributes(
                    "replication.peer.id", members.get(peer).name, "replication.peer.wait", wait)));
    for (Member peer : node.state == State.NORMAL ? stopped : List.<Member>of()) {
      emit(
          node,
          "replication.peer_status",
          attributes(
              "replication.peer.id",
              peer.name,
              "replication.hints.created",
              40,
              "replication.hints.age",
              0.5 + second - maintenance.drainOf(peer.index),
              "replication.hints.window",
              3.0 * HOUR));
    }
  }

  private void reportTables(Member node) {
    if (second % 2 != 0) {
      return;
    }
    int pending = node.storage.pendingCompactions(second);
    if (pending >= 10) {
      emit(
          node,
          "replication.table_status",
          attributes(
              "replication.table.name", "shop.orders", "replication.compactions.pending", pending));
    }
    boolean isFlooded = TOMBSTONES.isActive(second);
    if (node.index < 6 && (isFlooded || (second % 240 == 0 && second % DAY > 8 * HOUR))) {
      emit(
          node,
          "replication.table_status",
          attributes(
              "replication.table.name",
              TOMBSTONES.subject(),
              "replication.tombstones.reads",
              isFlooded ? 3 + random.nextInt(6) : 1,
              "replication.tombstones.aborted",
              0,
              "replication.tombstones.limit",
              1_000));
    }
  }

  private void reportDisks(Member node) {
    if ((second + node.index) % 5 == 0) {
      for (String directory : RingStorage.DIRECTORIES) {
        emit(node, "mesh.disk_status", node.storage.diskStatus(directory, second));
      }
    }
  }

  private double timeOf(Member node) {
    return second + (double) node.index / members.size();
  }

  private SpanBuilder span(Member node, String name, List<Attribute> values) {
    return Spans.span(random, node.process, name, timeOf(node), values);
  }

  private void emit(Member node, String name, List<Attribute> values) {
    spans.accept(span(node, name, values).build());
  }
}
