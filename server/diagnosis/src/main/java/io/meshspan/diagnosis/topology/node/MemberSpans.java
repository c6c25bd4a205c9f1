package io.meshspan.diagnosis.topology.node;

import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.model.names.SpanNames;
import java.util.Set;

/**
 * Decides which typed spans make their sender a member of the mesh. A member is expected to keep
 * running. An application that only uses a ledger or a model may end, or be scaled down.
 */
final class MemberSpans {
  private static final Set<String> OF_ANY_SERVICE =
      Set.of(
          SpanNames.MESH_NODE_START,
          SpanNames.MESH_NODE_STOP,
          SpanNames.MESH_NODE_PAUSE,
          SpanNames.RAFT_WRITE);

  /** The family in which a process reports about itself, whatever it runs. */
  private static final String OF_ANY_PROCESS = "runtime";

  /** The families that libraries in applications emit. */
  private static final Set<String> FAMILIES_OF_LIBRARIES =
      Set.of("ledger", "contract", "dao", "ml", "mape_k", "spiffe");

  /** The spans of those families that only a member records. */
  private static final Set<String> OF_MEMBERS =
      Set.of(SpanNames.LEDGER_BLOCK_CREATE, SpanNames.LEDGER_STATE_SYNC, SpanNames.MAPE_K_CYCLE);

  private MemberSpans() {}

  static boolean showsMembership(String typedSpanName, Node sender) {
    String family = typedSpanName.substring(0, Math.max(0, typedSpanName.indexOf('.')));
    if (OF_ANY_SERVICE.contains(typedSpanName) || family.equals(OF_ANY_PROCESS)) {
      return false;
    }
    // A user's family may be of either sort.
    boolean isBuiltIn = FindingKinds.ofBuild().spans().contains(typedSpanName);
    return sender.isNamed()
        || (isBuiltIn && !FAMILIES_OF_LIBRARIES.contains(family))
        || OF_MEMBERS.contains(typedSpanName);
  }
}
