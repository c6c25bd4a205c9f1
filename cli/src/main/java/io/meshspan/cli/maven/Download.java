package io.meshspan.cli.maven;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.meshspan.cli.command.UserErrorException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** Downloads one artifact into a partial file, which a later attempt or process continues. */
final class Download {
  private static final int MAX_ATTEMPTS = 3;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int RANGE_NOT_SATISFIABLE = 416;

  private final Artifact artifact;
  private final RemoteRepository repository;
  private final Path part;
  private final LongConsumer progress;

  /**
   * Prepares a download.
   *
   * @param progress receives the size of the partial file in bytes
   */
  Download(Artifact artifact, RemoteRepository repository, Path part, LongConsumer progress) {
    this.artifact = artifact;
    this.repository = repository;
    this.part = part;
    this.progress = progress;
  }

  /**
   * Completes the partial file.
   *
   * @throws UserErrorException if the repository does not deliver the artifact
   * @throws IOException if the file cannot be written
   */
  void run() throws IOException {
    boolean isResumed = partSize() > 0;
    fetchWithRetries();
    if (isResumed && !artifact.matches(part)) { // the earlier part may be the wrong one
      Files.delete(part);
      fetchWithRetries();
    }
    if (!artifact.matches(part)) {
      Files.delete(part);
      throw failure(
          "its SHA-256 sum is not " + artifact.sha256() + ", so it was deleted",
          "A proxy or mirror may have replaced it; name another one with --repository URL.");
    }
  }

  private void fetchWithRetries() throws IOException {
    for (int attempt = 1; partSize() < artifact.size(); attempt++) {
      try {
        fetch();
        return;
      } catch (NetworkException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw failure(
              e.getMessage(),
              "Check the network and run the command again; it continues where it stopped. Behind a"
                  + " firewall, set https_proxy, or name a mirror with --repository URL. Offline,"
                  + " copy the folder "
                  + part.getParent()
                  + " from a machine that has it.");
        }
      }
    }
  }

  private void fetch() throws IOException, NetworkException {
    HttpURLConnection connection = repository.request(artifact, partSize());
    try {
      int status = overNetwork(connection::getResponseCode);
      if (status == RANGE_NOT_SATISFIABLE) {
        return; // the repository's file is shorter, which the checksum shows
      }
      checkStatus(status);
      if (status == HttpURLConnection.HTTP_OK) { // the server ignores ranges
        Files.write(part, new byte[0]);
      }
      copy(overNetwork(connection::getInputStream), connection.getContentLengthLong());
    } finally {
      connection.disconnect();
    }
  }

  /** Stops after the artifact's size, whatever the server sends. */
  private void copy(InputStream body, long announced) throws IOException, NetworkException {
    byte[] buffer = new byte[64 * 1024];
    long received = 0;
    while (partSize() <= artifact.size()) {
      int count = overNetwork(() -> body.read(buffer));
      if (count < 0) {
        if (received < announced) {
          throw new NetworkException(new EOFException("the connection closed early"));
        }
        return;
      }
      Files.write(part, Arrays.copyOf(buffer, count), CREATE, APPEND);
      received += count;
      progress.accept(Math.min(partSize(), artifact.size()));
    }
  }

  private void checkStatus(int status) throws NetworkException {
    String problem = "HTTP " + status;
    if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == TOO_MANY_REQUESTS) {
      throw new NetworkException(new IOException(problem));
    }
    switch (status) {
      case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_PARTIAL -> {}
      case HttpURLConnection.HTTP_UNAUTHORIZED,
          HttpURLConnection.HTTP_FORBIDDEN,
          HttpURLConnection.HTTP_PROXY_AUTH ->
          throw failure(
              problem,
              "Put the user name and password into Maven's settings.xml, not encrypted, or into"
                  + " the URL of the repository or proxy.");
      default -> throw failure(problem, "Name a mirror of Maven Central with --repository URL.");
    }
  }

  private long partSize() throws IOException {
    return Files.exists(part) ? Files.size(part) : 0;
  }

  private UserErrorException failure(String problem, String advice) {
    return new UserErrorException(
        "cannot download %s from %s: %s. %s"
            .formatted(artifact.fileName(), repository, problem, advice));
  }

  /** Tells errors of the network, which are retried, from those of the disk. */
  private static <T> T overNetwork(NetworkCall<T> call) throws NetworkException {
    try {
      return call.run();
    } catch (IOException e) {
      throw new NetworkException(e);
    }
  }

  private interface NetworkCall<T> {
    T run() throws IOException;
  }

  private static final class NetworkException extends Exception {
    NetworkException(IOException cause) {
      super(
          (cause instanceof UnknownHostException ? "unknown host " : "") + cause.getMessage(),
          cause);
    }
  }
}
