package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultCommandsTest {
  private static final List<NodeId> PEERS = List.of(new NodeId(2), new NodeId(3));

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9})
  void noCandidateOfASplitVoteReachesAMajority(int size) {
    List<NodeId> nodes = IntStream.rangeClosed(1, size).mapToObj(NodeId::new).toList();
    for (NodeId candidate : nodes) {
      long hearing =
          nodes.stream().filter(voter -> !rivalsOf(voter, nodes).contains(candidate)).count();
      assertThat(hearing).as("of %s", candidate).isPositive().isLessThanOrEqualTo(size / 2);
    }
  }

  private static Set<NodeId> rivalsOf(NodeId voter, List<NodeId> nodes) {
    return FaultCommands.otherBlocs(
        voter, nodes.stream().filter(node -> !node.equals(voter)).toList());
  }

  @Test
  void aPeerCommandIsParsed() {
    assertThat(PeerFaultCommand.parse("PEER node-3 parted=true revoked=false", PEERS))
        .hasValue(new PeerFaultCommand(new NodeId(3), true, false));
    assertThat(PeerFaultCommand.parse("PEER node-2 parted=false revoked=true", PEERS))
        .hasValue(new PeerFaultCommand(new NodeId(2), false, true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PEER node-1 parted=true revoked=false",
        "PEER node-2 parted=true",
        "PEER node-2 parted=yes revoked=no",
        "PEER node-2 parted=true revoked=false or so",
        "LINK node-2 delay_ms=0 loss=0 cut=false"
      })
  void otherCommandsAndUnknownPeersAreIgnored(String line) {
    assertThat(PeerFaultCommand.parse(line, PEERS)).isEmpty();
  }
}
