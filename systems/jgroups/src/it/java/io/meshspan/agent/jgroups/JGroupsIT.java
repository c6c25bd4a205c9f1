package io.meshspan.agent.jgroups;

import io.meshspan.agent.declared.ClusterLibrary;
import io.meshspan.agent.declared.ClusterStateContract;

/** The newest version, with only the agent's flag. */
public class JGroupsIT extends ClusterStateContract {
  public static final ClusterLibrary LIBRARY =
      new ClusterLibrary(
          JGroupsIT.class, "jgroups", "sessions.SessionNode", "mesh.view", "4.2.30", "5.5.7");

  JGroupsIT() {
    super(LIBRARY);
  }
}
