package io.meshspan.agent.jgroups;

import java.util.stream.Stream;

/** The oldest and the newest version, with both jars and an attach. */
final class JGroupsVersionsIT extends JGroupsIT {
  @Override
  protected Stream<Run> runs() {
    return everyVersionAndSetup();
  }
}
