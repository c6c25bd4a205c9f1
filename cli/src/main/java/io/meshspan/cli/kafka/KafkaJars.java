package io.meshspan.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.maven.Artifact;
import io.meshspan.cli.maven.ArtifactCache;
import io.meshspan.cli.maven.MavenSettings;
import io.meshspan.cli.maven.RemoteRepository;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The jars of a Kafka broker on this machine. {@code jars.txt} pins them. */
public final class KafkaJars {
  private static final String CLIENT = "kafka-clients-";

  private final List<Path> files;

  private KafkaJars(List<Path> files) {
    this.files = files;
  }

  /**
   * Returns the jars from the user's cache, and downloads those that are missing.
   *
   * @param repository value of {@code --repository}
   * @param out for the progress of a download
   */
  public static KafkaJars fetch(Optional<String> repository, PrintWriter out) {
    Path home = Path.of(System.getProperty("user.home"));
    Map<String, String> environment = System.getenv();
    MavenSettings settings = MavenSettings.read(home, environment);
    ArtifactCache cache = ArtifactCache.ofUser("kafka-" + version(), home, environment);
    return new KafkaJars(
        cache.resolve(
            pinned(),
            settings.localRepository(),
            () -> RemoteRepository.select(repository, settings, environment),
            new DownloadProgress("Kafka " + version(), out)));
  }

  static List<Artifact> pinned() {
    try (InputStream list = KafkaJars.class.getResourceAsStream("jars.txt")) {
      return new String(list.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 3))
          .map(fields -> new Artifact(fields[2], Long.parseLong(fields[1]), fields[0]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kafka's version, such as {@code 4.3.1}. */
  public static String version() {
    return pinned().stream()
        .map(Artifact::fileName)
        .filter(name -> name.startsWith(CLIENT))
        .map(name -> name.substring(CLIENT.length(), name.lastIndexOf('.')))
        .findFirst()
        .orElseThrow();
  }

  /** The jar of Kafka's client. */
  public Path client() {
    return files.stream()
        .filter(file -> file.getFileName().toString().startsWith(CLIENT))
        .findFirst()
        .orElseThrow();
  }

  String classPath() {
    return files.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
