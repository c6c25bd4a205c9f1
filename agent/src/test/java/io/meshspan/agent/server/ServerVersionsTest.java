package io.meshspan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.weave.LibraryCheck;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import io.meshspan.instrumentation.kafka.KafkaLibrary;
import io.meshspan.instrumentation.zookeeper.ZooKeeperLibrary;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Checks hooks and accessors against class files, as both agents do before they weave. */
class ServerVersionsTest {
  @ParameterizedTest
  @FieldSource("io.meshspan.agent.server.ServerJars#KAFKA")
  void everyMinorVersionOfKafkaFits(String version) throws IOException {
    assertThat(problem(new KafkaLibrary(), ServerJars.kafka(version))).isEmpty();
  }

  @ParameterizedTest
  @FieldSource("io.meshspan.agent.server.ServerJars#ZOOKEEPER")
  void everyMinorVersionOfZooKeeperFits(String version) throws IOException {
    assertThat(problem(new ZooKeeperLibrary(), ServerJars.zooKeeper(version))).isEmpty();
  }

  @Test
  void anOlderKafkaIsLeftAloneWithAReason() throws IOException {
    assertThat(problem(new KafkaLibrary(), ServerJars.kafka(ServerJars.UNSUPPORTED_KAFKA)))
        .get()
        .asString()
        .matches("this version lacks (org\\.apache\\.)?kafka\\..*|its version is 3\\.7\\.2, .*");
  }

  @Test
  void anOlderZooKeeperIsLeftAloneWithItsVersion() throws IOException {
    assertThat(
            problem(new ZooKeeperLibrary(), ServerJars.zooKeeper(ServerJars.UNSUPPORTED_ZOOKEEPER)))
        .contains("its version is 3.5.10, and Meshspan supports 3.8 and 3.9");
  }

  private static Optional<String> problem(LibraryHooks library, List<Path> jars)
      throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      // Without the marker class, the agent would say nothing at all.
      assertThat(loader.findResource(library.markerClass().replace('.', '/') + ".class"))
          .isNotNull();
      return new LibraryCheck(loader).problem(library);
    }
  }
}
