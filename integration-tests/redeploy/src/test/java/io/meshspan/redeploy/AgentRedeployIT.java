package io.meshspan.redeploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.Attachment;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.redeploy.Container.Kind;
import io.meshspan.redeploy.apps.RatisApplication;
import io.meshspan.redeploy.apps.ZooKeeperApplication;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The stand-alone agent keeps no undeployed application, and a detached agent is unloaded. */
@Timeout(900) // s
@Tag("process")
@Tag("rounds")
final class AgentRedeployIT {
  private static final List<Path> ZOOKEEPER =
      ClassPaths.libraries("zookeeper|netty-|commons-io|metrics-core|snappy|slf4j-api");
  private static final List<Path> RATIS =
      ClassPaths.libraries("ratis-|slf4j-api|opentelemetry-(api|context|common)-\\d");

  @TempDir private static Path folder;
  @AutoClose private final TestBed testBed = TestBed.start();

  @ParameterizedTest
  @EnumSource
  void anUndeployedServerIsReleasedWithItsSdk(Kind kind) throws Exception {
    RunningContainer container =
        RunningContainer.start(
            command().standalone(""), kind, ZooKeeperApplication.class, ZOOKEEPER);
    // This thread runs once, until there is an SDK. After a fast deployment it would start only at
    // the end.
    container.awaitThread("meshspan-standby");

    redeployOnceTraced(container, "raft.status");
    testBed.awaitSpan("runtime.message", span -> span.toString().contains("OwnException"));

    container.awaitNothingLeft(
        "meshspan-counters",
        "meshspan-evidence",
        "meshspan-exit",
        "meshspan-exit-filter",
        "meshspan-heartbeat",
        "meshspan-volumes");
  }

  @Test
  void anUndeployedLibraryIsReleased() throws Exception {
    RunningContainer container =
        RunningContainer.start(command().standalone(""), Kind.PLAIN, RatisApplication.class, RATIS);

    redeployOnceTraced(container, "raft.leader_election");

    container.awaitAnswer("undeployed loaders", "0");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere only JVMs with hsperfdata are found")
  void aDetachedAgentIsUnloaded() throws Exception {
    RunningContainer container =
        RunningContainer.start(command(), Kind.TOMCAT, ZooKeeperApplication.class, ZOOKEEPER);
    container.run("deploy");
    long pid = container.process().pid();

    for (int i = 0; i < RunningContainer.ROUNDS; i++) {
      assertThat(Attachment.run(pid).output()).startsWith("Meshspan traces Apache ZooKeeper");
      assertThat(container.process().ask("agent loaders")).isNotEqualTo("0");
      assertThat(Attachment.run(pid, "detach").output()).endsWith("is detached.");
    }

    container.awaitAnswer("threads", "[]");
    container.awaitAnswer("agent loaders", "0");
    container.run("undeploy oldest");
    container.awaitNothingLeft();
  }

  private Application command() {
    return RunningContainer.command(testBed, folder)
        .jvmOptions("-Dzookeeper.admin.enableServer=false");
  }

  private void redeployOnceTraced(RunningContainer container, String span) throws Exception {
    for (int i = 0; i < RunningContainer.ROUNDS; i++) {
      long start = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
      container.run("deploy");
      testBed.awaitSpan(span, each -> each.startEpochNanos() > start);
      container.run("undeploy oldest");
    }
  }
}
