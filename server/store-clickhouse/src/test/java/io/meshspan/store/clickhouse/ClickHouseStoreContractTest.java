package io.meshspan.store.clickhouse;

import io.meshspan.store.SpanStore;
import io.meshspan.store.SpanStoreContract;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The store contract on two shards, as a user with only the grants that the manual lists. */
@Tag("clickhouse")
final class ClickHouseStoreContractTest extends SpanStoreContract {
  /** Each seed takes hundreds of queries: one by default, and three in a soak run. */
  public static List<Long> seeds() {
    List<Long> all = SpanStoreContract.seeds();
    return all.subList(Math.max(1, all.size() - 3), all.size());
  }

  @Override
  protected SpanStore open(StoreLimits limits) {
    TestClickHouse clickHouse = TestClickHouse.shared();
    // Emptying tables is much faster than creating them.
    for (int shard = 0; shard < 2; shard++) {
      for (String table : List.of("spans", "traces", "sums", "catalog")) {
        try {
          clickHouse.shard(shard).query("TRUNCATE TABLE IF EXISTS limited_contract." + table);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return ClickHouseStore.open(
        ClickHouseOptions.of(clickHouse.urls())
            .withDatabase("limited_contract")
            .withUser(ClickHouseProcess.USER)
            .withPassword(ClickHouseProcess.PASSWORD),
        limits.spansPerTrace(),
        line -> {});
  }

  @Override
  protected int batchesPerWriter() {
    return 10;
  }
}
