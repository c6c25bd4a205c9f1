package io.meshspan.store;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Temporary directories that can be deleted on Windows too, which refuses to delete a segment until
 * the JVM has unmapped it.
 */
public final class CollectedTempDirs implements TempDirFactory {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
      throws IOException {
    Path directory = Files.createTempDirectory("meshspan-store");
    // JUnit closes resources in reverse order, so this runs before it removes the directory.
    AutoCloseable emptied =
        () -> await().pollDelay(Duration.ZERO).atMost(TIMEOUT).until(() -> isEmptied(directory));
    context.getStore(Namespace.create(CollectedTempDirs.class)).put(directory, emptied);
    return directory;
  }

  private static boolean isEmptied(Path directory) throws IOException {
    List<Path> deepestFirst;
    try (Stream<Path> all = Files.walk(directory)) {
      deepestFirst =
          all.filter(each -> !each.equals(directory)).sorted(Comparator.reverseOrder()).toList();
    }
    boolean isEmptied = true;
    for (Path each : deepestFirst) {
      // Even after a successful delete, the file may stay until it is unmapped.
      isEmptied &= each.toFile().delete() && Files.notExists(each);
    }
    if (!isEmptied) {
      System.gc();
    }
    return isEmptied;
  }
}
