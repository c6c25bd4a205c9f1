package io.meshspan.mesh.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** The parent process, at the other end of standard input. */
public final class ParentProcess {
  private ParentProcess() {}

  /**
   * Blocks until the input closes, as it does when the parent ends for any reason.
   *
   * @param handler gets each line; its exceptions are thrown here
   */
  public static void awaitEnd(InputStream input, Consumer<String> handler) {
    try {
      new BufferedReader(new InputStreamReader(input, UTF_8)).lines().forEach(handler);
    } catch (UncheckedIOException e) {
      // same as closed
    }
  }
}
