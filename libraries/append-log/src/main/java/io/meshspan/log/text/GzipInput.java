package io.meshspan.log.text;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/**
 * A gzip stream with any number of members. That of the JDK recurses for each empty one, and ends
 * early if the next one has not yet arrived in a pipe.
 */
public final class GzipInput extends GZIPInputStream {
  private boolean isReading;

  public GzipInput(InputStream compressed) throws IOException {
    super(
        new FilterInputStream(compressed) {
          @Override
          public int available() {
            return 1;
          }
        },
        8192);
  }

  /** Keeps a reader from reading ahead, which would lose the text before a damaged part. */
  @Override
  public int available() {
    return 0;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    if (isReading || length == 0) {
      return 0;
    }
    isReading = true;
    try {
      int count;
      do {
        count = super.read(buffer, offset, length);
      } while (count == 0);
      return count;
    } finally {
      isReading = false;
    }
  }
}
