package io.meshspan.agent.sofajraft;

import java.util.stream.Stream;

/** The oldest and the newest version, with both jars and an attach. */
final class SofaJRaftVersionsIT extends SofaJRaftIT {
  @Override
  protected Stream<Run> runs() {
    return everyVersionAndSetup();
  }
}
