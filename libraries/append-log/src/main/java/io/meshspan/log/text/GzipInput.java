package io.meshspan.log.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** A gzip stream with any number of empty members. That of the JDK recurses for each one. */
public final class GzipInput extends GZIPInputStream {
  private boolean isReading;

  public GzipInput(InputStream compressed) throws IOException {
    super(compressed, 8192);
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
