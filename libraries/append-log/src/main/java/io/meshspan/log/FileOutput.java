package io.meshspan.log;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;

/** A new file that is being written. */
public interface FileOutput extends Closeable {
  /** Appends bytes; after an exception some of them may be in the file. */
  void write(byte[] bytes) throws IOException;

  /** Makes what was written survive a power failure. */
  void sync() throws IOException;

  /** Creates or empties a file. */
  static FileOutput ofFile(Path file) throws IOException {
    // Not a channel, which an interrupt would close.
    FileOutputStream stream = new FileOutputStream(file.toFile());
    return new FileOutput() {
      @Override
      public void write(byte[] bytes) throws IOException {
        stream.write(bytes);
      }

      @Override
      public void sync() throws IOException {
        Fsync.file(stream.getFD(), file);
      }

      @Override
      public void close() throws IOException {
        stream.close();
      }
    };
  }
}
