package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.Client;
import java.util.List;

/**
 * The spans of all tests of the page, within the last 15 minutes but too old for the live
 * diagnosis.
 */
public final class AllRecordings {
  /** With links in both directions, errors, a missing parent and hostile texts. */
  public static final List<String> TRACE_IDS =
      List.of(
          MeshTraces.MESSAGE,
          MeshTraces.WRITE,
          MeshTraces.HEALING,
          MeshTraces.WAITING,
          MeshTraces.HOSTILE_ID,
          RecordedFaults.write(135),
          Shop.trace(100));

  private AllRecordings() {}

  public static void sendTo(Backend backend) {
    long earlier = System.currentTimeMillis() - 120_000;
    try (Mesh mesh = new Mesh(backend)) {
      MeshTraces.asOf(earlier).forEach(mesh::send);
      mesh.arrives();
    }
    assertThat(new Client(backend).postJson(MeshTraces.hostile(earlier)).statusCode())
        .isEqualTo(200);
    RecordedFaults.sendTo(backend);
    ClusterFaults.sendTo(backend);
    ScriptedRing.sendTo(backend, 3);
    ConsumerFaults.inThePast(3).sendTo(backend);
    TwoMeshes.sendTo(backend);
    new Shop().sendTo(backend);
  }
}
