package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSamplerProvider;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the services of the packaged extension without starting an agent. */
final class ExtensionJarIT {
  private static final Path EXTENSION = Path.of("target", "meshspan-agent-extension.jar");
  private static final int JAVA_8 = 52;
  private static final int MAJOR_VERSION_OFFSET = 6;

  @Test
  void everyServiceCanBeLoadedByJava8() throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(EXTENSION);
        Stream<Path> files = Files.list(jar.getPath("META-INF", "services"))) {
      List<String> services = new ArrayList<>();
      for (Path file : files.toList()) {
        services.addAll(Files.readAllLines(file));
      }
      assertThat(services).isNotEmpty();
      for (String service : services) {
        byte[] bytes = Files.readAllBytes(jar.getPath(service.replace('.', '/') + ".class"));
        assertThat((int) ByteBuffer.wrap(bytes).getShort(MAJOR_VERSION_OFFSET))
            .as("class file version of %s; register it through io.meshspan.agent.entry", service)
            .isEqualTo(JAVA_8);
      }
    }
  }

  @Test
  void everySamplerAndExporterOfTheSdkHasAnEntry() {
    assertSameNames(ComponentProvider.class, each -> each.getType() + " " + each.getName());
    assertSameNames(ConfigurableSamplerProvider.class, ConfigurableSamplerProvider::getName);
    assertSameNames(
        ConfigurableSpanExporterProvider.class, ConfigurableSpanExporterProvider::getName);
  }

  @Test
  void everyLibraryHasAModuleThatTheNameMeshspanTurnsOff() {
    assertThat(ServiceLoader.load(LibraryHooks.class))
        .isNotEmpty()
        .allSatisfy(
            library ->
                assertThat(ServiceLoader.load(InstrumentationModule.class))
                    .filteredOn(
                        module ->
                            module
                                .instrumentationNames()
                                .containsAll(library.instrumentationNames()))
                    .singleElement()
                    .matches(module -> module.instrumentationNames().contains("meshspan")));
  }

  @Test
  void theModulesHaveTheNamesThatTheManualGives() throws IOException {
    String manual = Files.readString(Path.of("..", "docs", "applications", "extension.md"));
    String section = manual.split("\n## Remove", 2)[1].split("\n## ", 2)[0];
    Stream<String> documented =
        Pattern.compile("meshspan-[a-z0-9-]+").matcher(section).results().map(MatchResult::group);

    assertThat(ServiceLoader.load(InstrumentationModule.class))
        .flatMap(InstrumentationModule::instrumentationNames)
        .containsAll(documented.toList());
  }

  private static <T> void assertSameNames(Class<T> service, Function<T, String> name) {
    assertThat(providers(service, "io.meshspan.agent.entry.").map(name))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            providers(service, "io.meshspan.sdk.").map(name).toList());
  }

  private static <T> Stream<T> providers(Class<T> service, String packagePrefix) {
    return ServiceLoader.load(service).stream()
        .filter(provider -> provider.type().getName().startsWith(packagePrefix))
        .map(ServiceLoader.Provider::get);
  }
}
