package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.AppendOutcome.Stored;
import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Kills and freezes real servers. */
@Tag("clickhouse")
final class OutagesTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final TestClickHouse clickHouse = TestClickHouse.start(2);
  private final ClickHouseOptions options = clickHouse.newDatabase();
  private final List<StoreWarning> warnings = new ArrayList<>();
  private final AtomicLong traces = new AtomicLong();

  @AfterEach
  void stop() {
    clickHouse.close();
  }

  private AppendOutcome append(SpanStore store) {
    return store.append(
        List.of(
            Span.builder(new TraceId(1, traces.incrementAndGet()), new SpanId(1), "a").build()));
  }

  private List<Long> found(SpanStore store) {
    warnings.clear();
    return SameAnswers.visited(store.withWarnings(warnings::add), TraceFilter.of(TimeRange.ALWAYS))
        .stream()
        .map(trace -> trace.id().low())
        .toList();
  }

  @Test
  void writesContinueWithOneShardDownAndAreRefusedWithAllDown() throws IOException {
    try (ClickHouseStore store = ClickHouseStore.open(options)) {
      while (clickHouse
          .shard(0)
          .query("SELECT count() FROM " + options.database() + ".spans")
          .equals("0")) {
        assertThat(append(store)).isInstanceOf(Stored.class);
      }
      long inFirstShard = traces.get();

      clickHouse.shard(0).kill();
      assertThat(List.of(append(store), append(store))).allMatch(Stored.class::isInstance);
      assertThat(found(store)).hasSize(traces.intValue() - 1).doesNotContain(inFirstShard);
      assertThat(warnings)
          .isNotEmpty()
          .allSatisfy(
              warning -> {
                assertThat(warning.kind()).isEqualTo(StoreWarning.Kind.PARTIAL);
                assertThat(warning.message()).contains(clickHouse.shard(0).url().toString());
              });
      assertThat(store.error()).isEmpty();
      long acknowledged = traces.get();

      clickHouse.shard(1).kill();
      assertThat(append(store)).isEqualTo(new Refused(AppendOutcome.Reason.UNAVAILABLE));
      assertThat(store.error().orElseThrow()).contains("check that it runs");
      assertThatThrownBy(() -> found(store)).isInstanceOf(StoreUnavailableException.class);

      clickHouse.shard(0).start();
      clickHouse.shard(1).start();
      await().atMost(LIMIT).until(() -> store.serverErrors().isEmpty() && store.error().isEmpty());
      assertThat(found(store)).hasSize((int) acknowledged);
      assertThat(warnings).isEmpty();
    }
  }

  @Test
  void createsTablesOnAServerThatStartsLateOrLosesItsDatabase() throws IOException {
    clickHouse.shard(1).kill();
    try (ClickHouseStore store = ClickHouseStore.open(options)) {
      clickHouse.shard(1).start();
      for (int round = 0; round < 2; round++) {
        await()
            .atMost(LIMIT)
            .ignoreExceptions()
            .until(
                () ->
                    append(store) instanceof Stored
                        && !clickHouse
                            .shard(1)
                            .query("SELECT count() FROM " + options.database() + ".catalog")
                            .equals("0"));
        clickHouse.shard(1).query("DROP DATABASE " + options.database() + " SYNC");
      }
    }
  }

  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason = "Windows has no signal to stop a process with.")
  void aFrozenServerBlocksNeitherWritesNorQueries() throws Exception {
    try (ClickHouseStore store = ClickHouseStore.open(options)) {
      assertThat(
              new ProcessBuilder("sh", "-c", "kill -STOP " + clickHouse.shard(0).handle().pid())
                  .start()
                  .waitFor())
          .isZero();

      assertThat(List.of(append(store), append(store))).allMatch(Stored.class::isInstance);
      assertThat(found(store)).hasSize(2);
      assertThat(warnings).isNotEmpty();
    }
  }
}
