package io.meshspan.agent.operatorsdk;

import io.meshspan.agent.fixture.ApiServer;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.Programs;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.maven.PinnedJars;
import java.nio.file.Path;
import java.util.List;

/** Builds the operators that tests run. */
final class Operators {
  private Operators() {}

  /** A program whose clients all use this server, also one that configures itself. */
  static Application program(
      ApiServer server, TestBed testBed, String mainClass, String version, String namespace) {
    List<Path> jars = new PinnedJars(Operators.class, "operator-sdk", version).fetch();
    return testBed
        .application(mainClass)
        .classPath(Programs.compile("operator-sdk", mainClass, jars))
        .jvmOptions(
            "-Dkubeconfig=" + server.kubeconfig(),
            "-Dkubernetes.master=" + server.url(),
            "-Dkubernetes.auth.tryServiceAccount=false",
            "-Dkubernetes.tryNamespacePath=false",
            "-Dno.proxy=" + Ports.HOST,
            "-Djava.io.tmpdir=" + server.kubeconfig().getParent(),
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
            "-Dnamespace=" + namespace);
  }
}
