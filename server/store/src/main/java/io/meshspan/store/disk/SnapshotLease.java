package io.meshspan.store.disk;

import java.util.List;
import java.util.function.Supplier;

/** A snapshot whose memtables keep their rows until this is closed, even if they are flushed. */
record SnapshotLease(Snapshot snapshot) implements AutoCloseable {
  static SnapshotLease of(Supplier<Snapshot> current) {
    while (true) {
      Snapshot now = current.get();
      List<MemTable> all = now.memTables();
      List<MemTable> retained = all.stream().filter(MemTable::tryRetain).toList();
      if (retained.size() == all.size()) {
        return new SnapshotLease(now);
      }
      retained.forEach(MemTable::release); // a newer snapshot has the segment instead
    }
  }

  @Override
  public void close() {
    snapshot.memTables().forEach(MemTable::release);
  }
}
