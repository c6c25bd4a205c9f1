package io.meshspan.store.clickhouse;

import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The rows of one request, and the entries of the catalog that they rely on. */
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

  /** Equal for a request that is sent again. */
  long fingerprint() {
    CRC32 one = new CRC32();
    CRC32C other = new CRC32C();
    one.update(rows);
    other.update(rows);
    return one.getValue() << 32 | other.getValue();
  }
}
