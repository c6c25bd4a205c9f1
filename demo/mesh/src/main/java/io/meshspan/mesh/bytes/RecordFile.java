package io.meshspan.mesh.bytes;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * An append-only file of records: four bytes of length, four of CRC-32C, the content. To recover
 * after a crash, read from the beginning and truncate the file after the last valid record. Not
 * thread-safe.
 */
public final class RecordFile implements AutoCloseable {
  private static final int HEADER = 8;

  private final RandomAccessFile file;
  private long end;

  private RecordFile(RandomAccessFile file) throws IOException {
    this.file = file;
    this.end = file.length();
  }

  /** Opens the file, or creates it. */
  public static RecordFile open(Path path) throws IOException {
    return new RecordFile(new RandomAccessFile(path.toFile(), "rw"));
  }

  /** Reads the record at a position; empty if there is none, or if it is damaged. */
  public Optional<Bytes> read(long position) throws IOException {
    if (position + HEADER > end) {
      return Optional.empty();
    }
    byte[] header = new byte[HEADER];
    file.seek(position);
    file.readFully(header);
    int length = ByteBuffer.wrap(header).getInt();
    if (length < 0 || position + HEADER + length > end) {
      return Optional.empty();
    }
    byte[] content = new byte[length];
    file.readFully(content);
    return ByteBuffer.wrap(header).getInt(Integer.BYTES) == checksumOf(content)
        ? Optional.of(Bytes.of(content))
        : Optional.empty();
  }

  private static int checksumOf(byte[] content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content);
    return (int) checksum.getValue();
  }

  /** Returns the position after a record. */
  public static long after(long position, Bytes record) {
    return position + HEADER + record.size();
  }

  /** Appends a record and returns its position. */
  public long append(Bytes record) throws IOException {
    byte[] content = record.toArray();
    ByteBuffer framed = ByteBuffer.allocate(HEADER + content.length);
    framed.putInt(content.length).putInt(checksumOf(content)).put(content);
    long position = end;
    file.seek(position);
    file.write(framed.array());
    end += framed.capacity();
    return position;
  }

  /** Removes everything from a position on. */
  public void truncate(long position) throws IOException {
    file.setLength(position);
    end = position;
  }

  /** Forces all records to disk. */
  public void sync() throws IOException {
    file.getFD().sync();
  }

  /** Returns the size of the file in bytes. */
  public long size() {
    return end;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
