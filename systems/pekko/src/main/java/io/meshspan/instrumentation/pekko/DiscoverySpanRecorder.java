package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.MeshAttributes;
import io.meshspan.api.mesh.NodeDiscoverySpan;
import io.meshspan.instrumentation.pekko.MembershipView.Change;
import io.opentelemetry.api.common.Attributes;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.cluster.Member;

/** Records a round of membership changes as a {@code mesh.node_discovery} span. */
final class DiscoverySpanRecorder {
  private static final String ID_ROLE = "node-id-";
  private static final String DISCOVERED = "mesh.node.discovered";
  private static final String LOST = "mesh.node.lost";
  private static final String LEFT = "mesh.node.left";

  private final Meshspan meshspan;
  private final String nodeId;
  private final String address;

  /** The name of a span event, and its {@code mesh.membership.reason}; null for none. */
  private record Event(String name, String reason) {}

  DiscoverySpanRecorder(Meshspan meshspan, String nodeId, String address) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
    this.address = address;
  }

  void record(List<Change<Member>> changes, int reachablePeers, Instant start, Instant end) {
    meshspan.mesh().recordNodes(reachablePeers + 1L); // including this node
    if (changes.isEmpty()) {
      return;
    }
    NodeDiscoverySpan span =
        meshspan.mesh().root().detached().startedAt(start).nodeDiscovery(nodeId);
    span.nodeId(nodeId)
        .sourceAddress(address)
        .nodesDiscovered(count(changes, DISCOVERED))
        .nodesLost(count(changes, LOST))
        .nodesLeft(count(changes, LEFT));
    for (Change<Member> change : changes) {
      Event event = eventOf(change);
      Attributes attributes =
          NodeAddress.of(change.member().address()).toBuilder()
              .put(MeshAttributes.MESH_PEER_ID, idOf(change.member()))
              .put(MeshAttributes.MESH_MEMBERSHIP_REASON, event.reason())
              .build();
      span.event(event.name(), attributes);
    }
    span.closeAt(end);
  }

  private static long count(List<Change<Member>> changes, String eventName) {
    return changes.stream().filter(change -> eventOf(change).name().equals(eventName)).count();
  }

  private static Event eventOf(Change<Member> change) {
    return switch (change.kind()) {
      case JOINED -> new Event(DISCOVERED, "joined");
      case REACHABLE_AGAIN -> new Event(DISCOVERED, "reachable");
      case LOST_UNREACHABLE -> new Event(LOST, "unreachable");
      case LOST_DOWNED -> new Event(LOST, "downed");
      case LOST_REMOVED -> new Event(LOST, "removed");
      case LEFT -> new Event(LEFT, null);
      case DOWNED -> new Event("mesh.node.downed", null);
      case REMOVED -> new Event("mesh.node.removed", null);
    };
  }

  /** A configured node id reaches peers only as a role. Without one, the address is the id. */
  static String idOf(Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(ID_ROLE))
        .map(role -> role.substring(ID_ROLE.length()))
        .findFirst()
        .orElseGet(() -> member.address().hostPort());
  }
}
