package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.DiskOperation;
import io.meshspan.api.replication.SlowIoSpan;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.io.File;
import java.util.EnumMap;
import java.util.Map;

/** Reports the slowest operations on the segments of logs. Thread-safe. */
final class SlowIo {
  /** Writes and reads go to the page cache, and take microseconds. */
  static final long SLOW = Reporter.SECOND / 10;

  private static final int KEPT_IN_A_ROUND = 2;

  private record Operation(File segment, long start, long end) {}

  private final Map<DiskOperation, Slowest<Operation>> slowest = new EnumMap<>(DiskOperation.class);

  SlowIo(Reporter reporter) {
    for (DiskOperation each : DiskOperation.values()) {
      slowest.put(each, new Slowest<>(KEPT_IN_A_ROUND));
    }
    reporter.everyRound(this::report);
  }

  void took(DiskOperation operation, Object segment, long start, long end) {
    File file = (File) Members.FILE.get(Members.SEGMENT_RECORDS.get(segment));
    slowest.get(operation).offer(new Operation(file, start, end), end - start);
  }

  private void report(NodeSpans spans) {
    slowest.forEach(
        (kind, operations) -> {
          for (Operation each : operations.drain()) {
            SlowIoSpan span = spans.replication(each.start()).slowIo(kind);
            PartitionName.ofFolder(each.segment().getParentFile().getName())
                .ifPresent(name -> span.topic(name.topic()).partition(name.id()));
            spans.end(span, each.end());
          }
        });
  }
}
