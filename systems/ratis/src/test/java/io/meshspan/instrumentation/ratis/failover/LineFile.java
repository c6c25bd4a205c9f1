package io.meshspan.instrumentation.ratis.failover;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A file whose lines survive a kill of the process once written. Uses a stream, since Ratis
 * interrupts threads that create spans, and an interrupt closes a channel.
 */
final class LineFile {
  private final FileOutputStream stream;

  LineFile(Path file) throws IOException {
    stream = new FileOutputStream(file.toFile(), true);
  }

  synchronized void add(String line) {
    try {
      stream.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
