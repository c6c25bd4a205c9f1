package io.meshspan.agent.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.api.FreePorts;
import io.meshspan.examples.CartNode;
import io.meshspan.examples.CartNodeWithSdk;
import io.meshspan.examples.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the library and the agent only observe a Pekko application without tracing code. */
@Timeout(300) // s
@Tag("cluster")
final class PekkoIT {
  private static final String DISCOVERY = "mesh.node_discovery";
  private static final String CART = "GSet [apple, bread]";

  /** What the library's reference.conf adds. The agent adds nothing. */
  private static final List<String> SETTINGS_OF_THE_LIBRARY =
      List.of(
          "pekko.library-extensions",
          "pekko.actor.serializers.meshspan-traced-data",
          "pekko.actor.serialization-bindings.\"io.meshspan.instrumentation.pekko.TracedValue\"",
          "pekko.actor.serialization-identifiers"
              + ".\"io.meshspan.instrumentation.pekko.TracedDataSerializer\"");

  enum Tracing {
    LIBRARY,
    AGENT,
    STANDALONE
  }

  @AutoClose private final TestBed testBed = TestBed.start();
  private final int seedPort = FreePorts.one();
  @TempDir Path folder;
  private Path agent = Agents.newest();

  @ParameterizedTest
  @EnumSource(names = {"LIBRARY", "AGENT"}) // the next test has all
  void isAddedToOneNodeAndRemovedAgainWithoutChangingTheApplication(Tracing tracing)
      throws Exception {
    addAndRemove(tracing, PekkoClassPaths.newest(PekkoClassPaths.DISTRIBUTED_DATA));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void theOldestVersionsAreNotChangedEither(Tracing tracing) throws Exception {
    agent = Agents.tested().get(0);
    addAndRemove(tracing, PekkoClassPaths.oldest(PekkoClassPaths.DISTRIBUTED_DATA));
  }

  private void addAndRemove(Tracing tracing, List<Path> pekko) throws Exception {
    int peerPort = FreePorts.one();
    ApplicationProcess traced = member(traced(tracing).classPath(pekko), seedPort).start();
    ApplicationProcess peer = member(plain().classPath(pekko), peerPort).start();
    for (ApplicationProcess node : List.of(traced, peer)) {
      assertThat(node.readLine()).isEqualTo("started");
    }
    awaitReply(traced, "members", "2");
    assertThat(traced.ask("add apple")).isEqualTo("added");
    awaitReply(peer, "read", "GSet [apple]");
    assertThat(peer.ask("add bread")).isEqualTo("added");
    awaitReply(traced, "read", CART);
    List<String> withTracing = describe(traced);
    String seed = "shop@127.0.0.1:" + seedPort;
    testBed.awaitSpan(
        "mesh.view", span -> seed.equals(span.attributes().get("mesh.coordinator.id")));

    peer.terminate();
    awaitEvent("mesh.node.removed");
    traced.terminate();
    assertThat(events())
        .containsExactly("mesh.node.discovered", "mesh.node.left", "mesh.node.removed");
    assertThat(testBed.spans(DISCOVERY))
        .flatExtracting(ReceivedSpan::events)
        .extracting(event -> event.attributes().get("mesh.peer.id"))
        .containsOnly("shop@127.0.0.1:" + peerPort);
    assertThat(testBed.spans("mesh.node_stop")).hasSize(1);
    assertThat(traced.log()).doesNotContain("Tracing of Pekko failed");
    assertThat(store(seedPort).resolve("cart"))
        .isNotEmptyFile()
        .hasSameBinaryContentAs(store(peerPort).resolve("cart"));

    ApplicationProcess removed = start(member(plain().classPath(pekko), seedPort));
    assertThat(removed.ask("read")).isEqualTo(CART);
    assertThat(differences(withTracing, describe(removed)))
        .containsExactlyInAnyOrderElementsOf(
            tracing != Tracing.LIBRARY ? List.of() : SETTINGS_OF_THE_LIBRARY);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void aPekkoThatLacksAMethodIsLoggedOnceAndTheNodeGoesOn(Tracing tracing) throws Exception {
    // Only Java code uses this class; Pekko itself calls ClusterEvent$.
    String withoutMethods = "package org.apache.pekko.cluster; public final class ClusterEvent {}";
    Path source = Files.writeString(folder.resolve("ClusterEvent.java"), withoutMethods);
    Path classes = folder.resolve("classes");
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(
            javac.run(
                System.out, System.err, "-proc:none", "-d", classes.toString(), source.toString()))
        .isZero();
    Application application =
        traced(tracing)
            .classPath(List.of(classes))
            .classPath(PekkoClassPaths.newest(PekkoClassPaths.DISTRIBUTED_DATA));

    ApplicationProcess node = start(member(application, seedPort));
    awaitReply(node, "members", "1");
    assertThat(node.ask("add apple")).isEqualTo("added");
    node.finish();

    if (tracing != Tracing.LIBRARY) { // checked before the first hook
      assertThat(node.log())
          .containsOnlyOnce("Apache Pekko is not traced")
          .contains("this version lacks org.apache.pekko.cluster.ClusterEvent.");
    } else {
      assertThat(node.log())
          .containsOnlyOnce("Tracing of Pekko failed")
          .contains("NoSuchMethodError");
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void aSystemWithoutAClusterIsLeftAlone(Tracing tracing) throws Exception {
    ApplicationProcess node =
        start(verified(traced(tracing)).classPath(PekkoClassPaths.newest(PekkoClassPaths.ACTOR)));
    assertThat(describe(node)).contains("org.apache.pekko.actor.LocalActorRefProvider");
    node.finish();

    assertThat(node.log()).doesNotContain("Pekko failed", "Exception", "Error");
    assertThat(testBed.spans(DISCOVERY)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LIBRARY", "AGENT"}) // both agents have the same hook
  @Tag("soak")
  void aKilledMemberIsLostInAClusterWithoutDistributedData(Tracing tracing) throws Exception {
    List<Path> pekko = PekkoClassPaths.newest(PekkoClassPaths.CLUSTER);
    killAPeerOf(verified(traced(tracing)).classPath(pekko), pekko);
  }

  @Test
  @Tag("soak")
  void theAgentDoesNotTraceAgainWhatTheLibraryTraces() throws Exception {
    List<Path> pekko = PekkoClassPaths.newest(PekkoClassPaths.CLUSTER);
    killAPeerOf(
        traced(Tracing.AGENT).classPath(pekko).classPath(PekkoClassPaths.libraryAndSdk()), pekko);
  }

  private void killAPeerOf(Application application, List<Path> pekko) throws Exception {
    ApplicationProcess traced = member(application, seedPort).start();
    ApplicationProcess peer = start(member(plain().classPath(pekko), FreePorts.one()));
    awaitEvent("mesh.node.discovered");

    peer.kill();

    awaitEvent("mesh.node.lost");
    assertThat(events()).containsExactly("mesh.node.discovered", "mesh.node.lost");
    assertThat(traced.log()).doesNotContain("Tracing of Pekko failed");
  }

  private Application plain() {
    return testBed.application(CartNode.class);
  }

  private Application traced(Tracing tracing) {
    return switch (tracing) {
      case LIBRARY ->
          testBed.application(CartNodeWithSdk.class).classPath(PekkoClassPaths.libraryAndSdk());
      case AGENT -> plain().agent(agent);
      case STANDALONE -> plain().standalone("");
    };
  }

  /** The verifier loads classes, so it notices those that are missing. */
  private static Application verified(Application application) {
    return application.jvmOptions("-XX:+BytecodeVerificationRemote");
  }

  private Application member(Application application, int port) {
    return application.jvmOptions(
        "-Dpekko.actor.provider=cluster",
        "-Dpekko.remote.artery.canonical.hostname=127.0.0.1",
        "-Dpekko.remote.artery.canonical.port=" + port,
        "-Dpekko.cluster.seed-nodes.0=pekko://shop@127.0.0.1:" + seedPort,
        "-Dpekko.cluster.seed-node-timeout=1s",
        "-Dpekko.cluster.gossip-interval=200ms",
        "-Dpekko.cluster.leader-actions-interval=200ms",
        "-Dpekko.cluster.distributed-data.gossip-interval=200ms",
        "-Dpekko.cluster.distributed-data.durable.keys.0=cart",
        "-Dpekko.cluster.distributed-data.durable.store-actor-class=" + FileStore.class.getName(),
        "-Dpekko.cluster.distributed-data.durable.directory=" + store(port));
  }

  private Path store(int port) {
    return folder.resolve("store-" + port);
  }

  private static ApplicationProcess start(Application application) throws Exception {
    ApplicationProcess node = application.start();
    assertThat(node.readLine()).isEqualTo("started");
    return node;
  }

  private static void awaitReply(ApplicationProcess node, String command, String reply) {
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(() -> assertThat(node.ask(command)).isEqualTo(reply));
  }

  private void awaitEvent(String name) {
    await().atMost(TestBed.TIMEOUT).untilAsserted(() -> assertThat(events()).contains(name));
  }

  private List<String> events() throws Exception {
    return testBed.spans(DISCOVERY).stream()
        .flatMap(span -> span.events().stream())
        .map(ReceivedSpan.Event::name)
        .filter(name -> name.startsWith("mesh."))
        .toList();
  }

  private static List<String> describe(ApplicationProcess node) throws Exception {
    return List.of(node.ask("describe").split("\t", -1));
  }

  /** The classes and the names of settings that are not the same in both descriptions. */
  private static List<String> differences(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream())
        .filter(entry -> !one.contains(entry) || !other.contains(entry))
        .map(entry -> entry.replaceFirst(" = .*", ""))
        .distinct()
        .toList();
  }
}
