package io.meshspan.backend.api.tempo;

import io.meshspan.backend.BackendConfig;
import io.meshspan.store.clickhouse.TestClickHouse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Tempo's recorded responses, from two shards. */
@Tag("clickhouse")
@Tag("rounds")
final class RecordedResponsesOnClickHouseTest extends RecordedResponsesTest {
  @Override
  BackendConfig config() {
    return super.config().withClickHouse(TestClickHouse.shared().newDatabase());
  }

  /** Every tenth case, and all of them with the long tests. */
  @Override
  Stream<Recorded> recorded() {
    List<Recorded> all = super.recorded().toList();
    int step = Boolean.getBoolean("test.soak") ? 1 : 10;
    return IntStream.iterate(0, i -> i < all.size(), i -> i + step).mapToObj(all::get);
  }
}
