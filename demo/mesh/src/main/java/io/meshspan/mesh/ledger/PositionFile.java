package io.meshspan.mesh.ledger;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A file of 64-bit numbers. Not thread-safe. */
final class PositionFile implements AutoCloseable {
  private final RandomAccessFile file;
  private long count;

  PositionFile(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
    count = file.length() / Long.BYTES;
  }

  long count() {
    return count;
  }

  long get(long index) throws IOException {
    byte[] number = new byte[Long.BYTES];
    file.seek(index * Long.BYTES);
    file.readFully(number);
    return ByteBuffer.wrap(number).getLong();
  }

  void add(long number) throws IOException {
    file.seek(count * Long.BYTES);
    file.write(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    count++;
  }

  void truncate(long newCount) throws IOException {
    file.setLength(newCount * Long.BYTES);
    count = newCount;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
