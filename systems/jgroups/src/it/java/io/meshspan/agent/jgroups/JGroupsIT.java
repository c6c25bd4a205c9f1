package io.meshspan.agent.jgroups;

import io.meshspan.agent.declared.ClusterLibrary;
import io.meshspan.agent.declared.ClusterStateContract;

/** The newest version, with only the agent's flag. */
class JGroupsIT extends ClusterStateContract {
  JGroupsIT() {
    super(new ClusterLibrary(JGroupsIT.class, "jgroups", "sessions.SessionNode", "mesh.view", "4.2.30", "5.5.7"));
  }
}
