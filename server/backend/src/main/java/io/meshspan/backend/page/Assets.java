package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The page's scripts and styles on the class path, by the paths of their URLs.
 *
 * @param folder the path of the page's own files. It contains a checksum of all of them, so a URL's
 *     content never changes.
 */
record Assets(String folder, List<String> names, Libraries libraries) {
  static final String RESOURCES = "io/meshspan/backend/page/";
  static final String INDEX = RESOURCES + "index.html";

  /** The same files, for tests and for tabs that a release without checksums has opened. */
  static final String UNVERSIONED = "/page/";

  private static final ClassLoader LOADER = Assets.class.getClassLoader();

  static Assets onClassPath() {
    CRC32 checksum = new CRC32();
    List<String> names = listNames();
    for (String name : names) {
      checksum.update((name + read(RESOURCES + name)).getBytes(UTF_8));
    }
    String folder = "/lib/" + Long.toHexString(checksum.getValue()) + "/page/";
    return new Assets(folder, names, Libraries.onClassPath());
  }

  /** The resource at a path, if it exists and its version is in use. */
  Optional<String> resource(String path) {
    return Stream.of(folder, UNVERSIONED)
        .filter(path::startsWith)
        .map(prefix -> path.substring(prefix.length()))
        .filter(names::contains)
        .map(name -> RESOURCES + name)
        .findFirst()
        .or(() -> libraries.resource(path).filter(it -> LOADER.getResource(it) != null));
  }

  static String read(String resource) {
    try (InputStream in = LOADER.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(resource + " cannot be read from the class path", e);
    }
  }

  private static List<String> listNames() {
    try (Stream<String> names = list(LOADER.getResource(INDEX))) {
      return names.filter(name -> name.endsWith(".js") || name.endsWith(".css")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(RESOURCES + " cannot be listed", e);
    }
  }

  @SuppressWarnings("StreamResourceLeak") // the caller closes it
  private static Stream<String> list(URL index) throws IOException {
    if (index.openConnection() instanceof JarURLConnection jar) {
      return jar.getJarFile().stream()
          .map(JarEntry::getName)
          .filter(name -> name.startsWith(RESOURCES))
          .map(name -> name.substring(RESOURCES.length()));
    }
    Path root = Path.of(URI.create(index.toString())).getParent();
    return Files.walk(root).map(file -> root.toUri().relativize(file.toUri()).getPath());
  }
}
