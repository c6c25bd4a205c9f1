package io.meshspan.agent.declared;

import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.Programs;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.maven.PinnedJars;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A library whose profile has hooks, and its test program. The program's arguments are its port,
 * all members' ports with commas, and a folder. It prints its ID once it runs. Then it answers
 * {@code leader} with that member's ID, and {@code leave} once it has left the cluster.
 *
 * @param owner a class in the package of the lists of jars
 * @param system the name of its folder
 */
public record ClusterLibrary(
    Class<?> owner, String system, String program, String span, String oldest, String newest) {

  public List<Path> jars(String version) {
    return new PinnedJars(owner, system.replace("-", ""), version).fetch();
  }

  /** A member without an agent, which writes only below the folder. */
  public Application member(TestBed testBed, String version, Path folder) {
    return testBed
        .server(program)
        .classPath(Programs.compile(system, program, jars(version)))
        .environment("OTEL_EXPORTER_OTLP_ENDPOINT", testBed.endpoint())
        .jvmOptions("-Djava.net.preferIPv4Stack=true")
        .jvmOptions("-Djava.io.tmpdir=" + folder, "-Duser.home=" + folder);
  }

  /** Below the ephemeral range, so that they name the nodes. */
  public static List<String> freePorts() {
    return ThreadLocalRandom.current()
        .ints(23_000, 24_000)
        .distinct()
        .filter(port -> !Ports.isOpen(port))
        .limit(3)
        .mapToObj(String::valueOf)
        .toList();
  }

  String leaderKey() {
    return span.equals("raft.status") ? "raft.leader.id" : "mesh.coordinator.id";
  }

  String membersKey() {
    return span.equals("raft.status") ? "raft.voters" : "mesh.members";
  }

  String groupKey() {
    return span.equals("raft.status") ? "raft.group.id" : "mesh.group.id";
  }
}
