package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The nodes {@code c0}, {@code c1} and so on, which send reads to equally fast peers. */
final class BusyRing implements Part {
  static final int FAULT_AT = 80;

  /**
   * The same in each data centre.
   *
   * @param reach a coordinator asks the peers up to this far from it
   * @param rate a coordinator's reads a second
   * @param read the seconds that a read takes
   */
  record Load(int nodes, int coordinators, int reach, double rate, double read) {}

  private final Random random = new Random(1);
  private final Load load;
  private final List<Resource> processes;
  private final PeerWaits waits;
  private final List<Fault> faults = new ArrayList<>();
  private BiPredicate<Integer, Integer> isSlow = (node, peer) -> false;
  private double slowRead;

  BusyRing(int datacenters, Load load) {
    this.load = load;
    processes =
        IntStream.range(0, datacenters * load.nodes)
            .mapToObj(node -> Spans.process("cassandra", "c" + node, 1))
            .toList();
    waits = new PeerWaits(processes.size());
  }

  BusyRing withSlowNodes(List<Integer> nodes, double seconds) {
    nodes.forEach(node -> faults.add(new Fault("slow-replica", "c" + node, FAULT_AT, DAY)));
    isSlow = (node, peer) -> nodes.contains(peer);
    slowRead = seconds;
    return this;
  }

  BusyRing withSlowLink(double seconds) {
    faults.add(new Fault("delay", "c0--c1", FAULT_AT, DAY));
    isSlow = (node, peer) -> Math.max(node, peer) == 1;
    slowRead = seconds;
    return this;
  }

  @Override
  public List<Fault> faults() {
    return faults;
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    for (int node = 0; node < processes.size(); node++) {
      if (node % load.nodes < load.coordinators) {
        read(node, second);
      }
      Resource process = processes.get(node);
      double at = second + (double) node / processes.size();
      List<Attribute> status =
          Spans.attributes(
              "replication.node.state",
              "normal",
              "replication.datacenter",
              "dc" + node / load.nodes,
              "replication.peers.wait",
              waits.usual(load.nodes - 1));
      spans.accept(Spans.span(random, process, "replication.ring_status", at, status).build());
      waits.drain(
          (peer, wait) -> {
            List<Attribute> values =
                Spans.attributes("replication.peer.id", "c" + peer, "replication.peer.wait", wait);
            spans.accept(
                Spans.span(random, process, "replication.peer_status", at, values).build());
          });
    }
  }

  private void read(int node, int second) {
    double perPeer = load.rate / Math.min(2 * load.reach, load.nodes - 1);
    for (int step = 1; step < load.nodes; step++) {
      if (Math.min(step, load.nodes - step) <= load.reach) {
        int peer = node - node % load.nodes + (node + step) % load.nodes;
        boolean isLate = second >= FAULT_AT && isSlow.test(node, peer);
        waits.addRequests(random, peer, perPeer, isLate ? slowRead : load.read);
      }
    }
  }
}
