package io.meshspan.instrumentation.cassandra;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.cassandra.db.compaction.CompactionInfo;
import org.apache.cassandra.db.compaction.CompactionManager;
import org.apache.cassandra.io.sstable.format.SSTableReader;

/**
 * Reads the running compactions. Cassandra's own estimate of their remaining bytes has different
 * names within 5.0.
 */
final class CompactionReader {
  /** The operations that replace their input. A validation or an index build does not. */
  private static final Set<String> REWRITES =
      Set.of(
          "COMPACTION",
          "MAJOR_COMPACTION",
          "TOMBSTONE_COMPACTION",
          "ANTICOMPACTION",
          "CLEANUP",
          "GARBAGE_COLLECT",
          "UPGRADE_SSTABLES");

  private CompactionReader() {}

  /** Takes the lock of the active compactions. */
  static List<CompactionSpace.Input> read() {
    List<CompactionSpace.Input> inputs = new ArrayList<>();
    for (CompactionInfo.Holder each : CompactionManager.instance.active.getCompactions()) {
      CompactionInfo info = each.getCompactionInfo();
      if (REWRITES.contains(info.getTaskType().name()) && info.getTotal() > 0) {
        double progress = Math.min(1, (double) info.getCompleted() / info.getTotal());
        Map<String, Long> sizes = new HashMap<>();
        for (SSTableReader file : info.getSSTables()) {
          sizes.merge(file.descriptor.directory.path(), file.onDiskLength(), Long::sum);
        }
        sizes.forEach(
            (path, size) -> inputs.add(new CompactionSpace.Input(new File(path), size, progress)));
      }
    }
    return inputs;
  }
}
