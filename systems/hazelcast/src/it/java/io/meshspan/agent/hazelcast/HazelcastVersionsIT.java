package io.meshspan.agent.hazelcast;

import java.util.stream.Stream;

/** The oldest and the newest version, with both jars and an attach. */
final class HazelcastVersionsIT extends HazelcastIT {
  @Override
  protected Stream<Run> runs() {
    return everyVersionAndSetup();
  }
}
