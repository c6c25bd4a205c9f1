package io.meshspan.query.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ReportScan.Update;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReportScanTest {
  private static final long SECOND = 1_000_000_000L;
  private static final TimeRange RANGE = new TimeRange(0, 600 * SECOND);
  private static final Selection STATUSES = Selection.of("replication.status");

  private final SpanStore store = new MemoryStore(new StoreLimits(100, 100, 1 << 24));
  private final ReportScan<List<String>> scan =
      new ReportScan<>(QueryService.of(store), any -> new ArrayList<>());
  private long ids;

  @AfterEach
  void close() {
    store.close();
  }

  private void add(int second, String mesh, String node) {
    ids++;
    Resource sender =
        new Resource(
            List.of(Attribute.of("service.namespace", mesh), Attribute.of("mesh.node.id", node)));
    store.append(
        List.of(
            Span.builder(new TraceId(1, ids), new SpanId(ids), "replication.status")
                .times(second * SECOND, second * SECOND)
                .resource(sender)
                .build()));
  }

  private void replay(int items) {
    scan.replay(
        RANGE,
        List.of(STATUSES),
        1,
        Comparator.comparing(Report::node),
        (span, fields) -> new Update<>(span, items, nodes -> nodes.add(span.node())));
  }

  @Test
  void replaysEachMeshInOrderAcrossWindows() {
    add(200, "eu", "a");
    add(10, "eu", "c");
    add(5, "eu", "d");
    add(10, "eu", "b");
    add(7, "us", "e");
    replay(0);
    assertThat(scan.clusters())
        .hasSize(2)
        .containsEntry(new MeshId("eu"), List.of("d", "b", "c", "a"));
    assertThat(scan.isPartial()).isFalse();
  }

  @Test
  void aFullWindowDropsOnlyItsOwnReports() {
    add(5, "eu", "a");
    add(6, "eu", "a");
    add(200, "eu", "b");
    replay(600_000);
    assertThat(scan.clusters().get(new MeshId("eu"))).containsExactly("a", "b");
    assertThat(scan.isPartial()).isTrue();
  }

  @Test
  void tooManyClustersMakeTheResultPartial() {
    for (int i = 0; i < 21; i++) {
      add(5, "mesh-" + i, "a");
    }
    replay(0);
    assertThat(scan.clusters()).hasSize(20);
    assertThat(scan.isPartial()).isTrue();
  }

  @Test
  void readingAnUndeclaredAttributeFails() {
    add(5, "eu", "a");
    assertThatIllegalStateException()
        .isThrownBy(() -> scan.read(RANGE, STATUSES, (span, fields) -> fields.text("raft.term")))
        .withMessageEndingWith("but not raft.term");
  }
}
