package io.meshspan.store.clickhouse;

import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The encoded rows of one request, and the catalog entries that they refer to. */
final class EncodedBatch {
  private final byte[] rows;
  private final Set<CatalogEntry> entries;

  EncodedBatch(byte[] rows, Set<CatalogEntry> entries) {
    this.rows = rows;
    this.entries = entries;
  }

  byte[] rows() {
    return rows;
  }

  Set<CatalogEntry> entries() {
    return entries;
  }

  /** A checksum of the rows, to recognize a retried request. */
  long fingerprint() {
    CRC32 one = new CRC32();
    CRC32C other = new CRC32C();
    one.update(rows);
    other.update(rows);
    return one.getValue() << 32 | other.getValue();
  }
}
