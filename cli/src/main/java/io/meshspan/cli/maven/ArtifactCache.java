package io.meshspan.cli.maven;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A folder of artifacts. Several processes can share it. */
public final class ArtifactCache {
  private final Path folder;

  public ArtifactCache(Path folder) {
    this.folder = folder;
  }

  /** Follows a download. It is not called if no file needs one. */
  public interface Progress {
    void started(RemoteRepository repository, long totalBytes);

    void advanced(long bytes, long totalBytes);
  }

  /** The cache with this name among those of the user. */
  public static ArtifactCache ofUser(String name, Path home, Map<String, String> environment) {
    Path caches =
        Stream.of("XDG_CACHE_HOME", "LOCALAPPDATA")
            .map(variable -> environment.getOrDefault(variable, ""))
            .filter(value -> !value.isBlank())
            .findFirst()
            .map(Path::of)
            .orElse(home.resolve(".cache"));
    return new ArtifactCache(caches.resolve("meshspan").resolve(name).toAbsolutePath());
  }

  /**
   * Returns the artifacts' files, after checking their sums. Missing or damaged ones are copied
   * from the local repository, or else downloaded.
   *
   * @param remote called only if a download is needed
   * @throws UserErrorException if an artifact is not to be had
   */
  public List<Path> resolve(
      List<Artifact> artifacts,
      Path localRepository,
      Supplier<RemoteRepository> remote,
      Progress progress) {
    try {
      if (!missing(artifacts).isEmpty()) {
        Files.createDirectories(folder);
        try (FileChannel lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE)) {
          lock.lock(); // released with the channel
          copy(missing(artifacts), localRepository);
          download(missing(artifacts), remote, progress);
        }
      }
      return artifacts.stream().map(this::fileOf).toList();
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot write to %s (%s): free space, or set XDG_CACHE_HOME to a writable folder"
              .formatted(folder, e.getMessage()),
          e);
    }
  }

  private List<Artifact> missing(List<Artifact> artifacts) throws IOException {
    List<Artifact> missing = new ArrayList<>();
    for (Artifact artifact : artifacts) {
      if (!artifact.matches(fileOf(artifact))) {
        missing.add(artifact);
      }
    }
    return missing;
  }

  private void copy(List<Artifact> artifacts, Path localRepository) throws IOException {
    for (Artifact artifact : artifacts) {
      Path local = localRepository.resolve(artifact.path());
      if (artifact.matches(local)) {
        Files.copy(local, partOf(artifact), REPLACE_EXISTING);
        Files.move(partOf(artifact), fileOf(artifact), ATOMIC_MOVE);
      }
    }
  }

  private void download(
      List<Artifact> artifacts, Supplier<RemoteRepository> remote, Progress progress)
      throws IOException {
    if (artifacts.isEmpty()) {
      return;
    }
    RemoteRepository repository = remote.get();
    long total = artifacts.stream().mapToLong(Artifact::size).sum();
    progress.started(repository, total);
    long done = 0;
    for (Artifact artifact : artifacts) {
      long before = done;
      Path part = partOf(artifact);
      new Download(artifact, repository, part, bytes -> progress.advanced(before + bytes, total))
          .run();
      Files.move(part, fileOf(artifact), ATOMIC_MOVE);
      done += artifact.size();
    }
  }

  private Path fileOf(Artifact artifact) {
    return folder.resolve(artifact.fileName());
  }

  private Path partOf(Artifact artifact) {
    return folder.resolve(artifact.fileName() + ".part");
  }
}
