package io.meshspan.agent.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.weave.LibraryCheck;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import io.meshspan.instrumentation.ratis.RatisClientLibrary;
import io.meshspan.instrumentation.ratis.RatisEnvelopeLibrary;
import io.meshspan.instrumentation.ratis.RatisServerLibrary;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check that precedes the first hook, on real jars of Ratis. */
final class VersionsTest {
  private static final List<LibraryHooks> PARTS =
      List.of(new RatisServerLibrary(), new RatisClientLibrary(), new RatisEnvelopeLibrary());

  static List<String> versions() {
    return Setup.VERSIONS;
  }

  @ParameterizedTest
  @MethodSource("versions")
  void aSupportedVersionHasAllThatTheHooksNeed(String version) throws IOException {
    try (URLClassLoader ratis = loader(version, jar -> true, file -> true)) {
      assertThat(PARTS)
          .allSatisfy(part -> assertThat(new LibraryCheck(ratis).problem(part)).isEmpty());
    }
  }

  @Test
  void aClientNeedsNeitherTheServerNorATransport() throws IOException {
    try (URLClassLoader ratis =
        loader(Setup.NEWEST, jar -> !jar.matches("ratis-(server|grpc|netty).*"), file -> true)) {
      assertThat(new LibraryCheck(ratis).problem(new RatisClientLibrary())).isEmpty();
    }
  }

  @Test
  void anotherVersionIsNamed() throws IOException {
    try (URLClassLoader ratis = loader(Setup.UNSUPPORTED, jar -> true, file -> true)) {
      assertThat(PARTS)
          .allSatisfy(
              part ->
                  assertThat(new LibraryCheck(ratis).problem(part))
                      .contains("its version is 3.0.1, and Meshspan supports 3.1 to 3.3"));
    }
  }

  @Test
  void aRepackagedRatisWithoutAVersionIsCheckedByItsClasses() throws IOException {
    try (URLClassLoader ratis =
        loader(Setup.OLDEST, jar -> true, file -> file.endsWith(".class"))) {
      assertThat(new LibraryCheck(ratis).problem(new RatisServerLibrary())).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"server.impl.LeaderStateImpl", "server.DivisionInfo"})
  void aMissingClassIsNamed(String name) throws IOException {
    String missing = "org.apache.ratis." + name;
    try (URLClassLoader ratis =
        loader(
            Setup.NEWEST,
            jar -> true,
            file -> !file.equals(missing.replace('.', '/') + ".class"))) {
      assertThat(new LibraryCheck(ratis).problem(new RatisServerLibrary()))
          .contains("this version lacks " + missing);
    }
  }

  private static URLClassLoader loader(
      String version, Predicate<String> jars, Predicate<String> files) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : Setup.jarsOf(version)) {
      if (jars.test(jar.getFileName().toString())) {
        urls.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
      @Override
      public URL findResource(String name) {
        return files.test(name) ? super.findResource(name) : null;
      }
    };
  }
}
