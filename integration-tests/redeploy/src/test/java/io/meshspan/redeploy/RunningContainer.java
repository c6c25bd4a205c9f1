package io.meshspan.redeploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.TestBed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The test's side of a {@link Container}. */
record RunningContainer(ApplicationProcess process) {
  /** A deployment takes seconds, so only a soak run has twenty in every test. */
  static final int ROUNDS = Boolean.getBoolean("test.soak") ? 20 : 2;

  /** Shorter than the minute after which idle threads end by themselves. */
  private static final Duration LIMIT = Duration.ofSeconds(45);

  /** The command of a container that writes only to this folder. */
  static Application command(TestBed testBed, Path folder) {
    return testBed
        .application(Container.class)
        .classPath(ClassPaths.libraries("tomcat-embed-core|jakarta.annotation-api"))
        // Soft references are no leak, but would keep a class loader while memory is free.
        .jvmOptions("-XX:SoftRefLRUPolicyMSPerMB=0", "-Djava.io.tmpdir=" + folder);
  }

  static RunningContainer start(
      Application command, Container.Kind kind, Class<?> application, List<Path> libraries)
      throws IOException {
    String classPath =
        Stream.concat(ClassPaths.testClasses().stream(), libraries.stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    return new RunningContainer(command.start(kind.name(), application.getName(), classPath));
  }

  void run(String... commands) throws IOException, InterruptedException {
    for (String command : commands) {
      assertThat(process.ask(command)).as(() -> command + ":\n" + process.log()).isEqualTo("ok");
    }
  }

  void redeploy(int times) throws IOException, InterruptedException {
    for (int i = 0; i < times; i++) {
      run("deploy", "undeploy oldest");
    }
  }

  void awaitThread(String name) {
    await().atMost(LIMIT).untilAsserted(() -> assertThat(process.ask("threads")).contains(name));
  }

  void awaitAnswer(String question, String expected) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(process.ask(question)).as(question).isEqualTo(expected));
  }

  /**
   * Waits until no undeployed class loader is reachable. That also rules out a thread, shutdown
   * hook, listener or log filter with one of its classes.
   */
  void awaitNothingLeft(String... lastingThreads) {
    awaitAnswer("undeployed loaders", "0");
    awaitAnswer("threads", List.of(lastingThreads).toString());
    awaitAnswer("filter", "the container's");
  }
}
