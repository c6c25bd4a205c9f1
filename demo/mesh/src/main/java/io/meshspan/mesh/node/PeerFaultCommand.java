package io.meshspan.mesh.node;

import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of standard input that sets the faults between this node and a peer: {@code PEER node-3
 * parted=true revoked=false}.
 *
 * @param isPartitioned whether all traffic between the two is dropped
 * @param isRevoked whether this node rejects the peer's identity
 */
record PeerFaultCommand(NodeId peer, boolean isPartitioned, boolean isRevoked) {
  private static final Pattern FORM =
      Pattern.compile("PEER (node-[1-9][0-9]?) parted=(true|false) revoked=(true|false)");

  /** Empty for other lines and unknown peers. */
  static Optional<PeerFaultCommand> parse(String line, List<NodeId> peers) {
    Matcher form = FORM.matcher(line);
    if (!form.matches() || !peers.contains(NodeId.parse(form.group(1)))) {
      return Optional.empty();
    }
    return Optional.of(
        new PeerFaultCommand(
            NodeId.parse(form.group(1)),
            Boolean.parseBoolean(form.group(2)),
            Boolean.parseBoolean(form.group(3))));
  }
}
