package io.meshspan.agent.hazelcast;

import io.meshspan.agent.declared.ClusterLibrary;
import io.meshspan.agent.declared.ClusterStateContract;

/** The newest version, with only the agent's flag. */
public class HazelcastIT extends ClusterStateContract {
  public static final ClusterLibrary LIBRARY =
      new ClusterLibrary(
          HazelcastIT.class, "hazelcast", "grid.GridNode", "mesh.view", "4.2.8", "5.7.0");

  HazelcastIT() {
    super(LIBRARY);
  }
}
