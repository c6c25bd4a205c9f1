package io.meshspan.agent.evidence.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LibraryVersionsTest {
  @Test
  void theFirstJarOfANameCountsAndNoFolderIsKept() {
    String paths =
        String.join(
            File.pathSeparator,
            "/home/alice/lib/netty-all-4.1.9.Final.jar",
            "kafka_2.13-3.9.0.jar",
            "netty-all-4.2.0.jar",
            "tools.jar",
            "/opt/shop-1.2/classes");

    assertThat(LibraryVersions.of(paths, "absent.jar"))
        .isEqualTo(Map.of("netty-all", "4.1.9.Final", "kafka_2.13", "3.9.0"));
  }

  @Test
  void aProgramsJarAddsThoseWithinItAndInItsManifest(@TempDir Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Class-Path", "lib/h2-2.3.232.jar");
    Path program = folder.resolve("shop.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(program), manifest)) {
      jar.putNextEntry(new JarEntry("BOOT-INF/lib/spring-core-6.2.1.jar"));
    }

    assertThat(LibraryVersions.of("", program.toString()))
        .isEqualTo(Map.of("h2", "2.3.232", "spring-core", "6.2.1"));
  }
}
