package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.meshspan.store.NameCount;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Schema creation and migration, and the errors of opening a store. */
@Tag("clickhouse")
final class SchemaTest {
  private final ClickHouseProcess server = TestClickHouse.shared().shard(0);
  private final ClickHouseOptions options =
      TestClickHouse.shared().newDatabase().withUrls(List.of(server.url()));

  static void assertRefused(ClickHouseOptions options, String... words) {
    assertThatThrownBy(() -> ClickHouseStore.open(options))
        .isInstanceOf(ClickHouseException.class)
        .hasMessageContainingAll(words);
  }

  private static List<Span> oneSpan() {
    return List.of(Span.builder(new TraceId(1, 1), new SpanId(1), "a").build());
  }

  @Test
  void aWrongPasswordOrAMissingRightIsNamed() {
    assertRefused(
        options.withUser(ClickHouseProcess.USER).withPassword("guess"),
        "rejects the user meshspan with this password");
    assertRefused(
        options.withUser(ClickHouseProcess.USER).withPassword(ClickHouseProcess.PASSWORD),
        "CREATE DATABASE",
        "grant that right to the user meshspan");
  }

  @Test
  void tablesOfAnotherProgramOrALaterVersionAreLeftAlone() throws IOException {
    String database = options.database();
    server.query("CREATE DATABASE " + database);
    server.query("CREATE TABLE " + database + ".spans (id UInt8) ENGINE = Memory");
    assertRefused(options, "tables of another program");

    server.query("DROP TABLE " + database + ".spans SYNC");
    ClickHouseStore.open(options).close();
    server.query(
        "INSERT INTO " + database + ".meshspan_settings (name, value) VALUES ('version', 99)");
    assertRefused(options, "version 99", "upgrade Meshspan");
  }

  @Test
  void processesThatStartAtOnceShareTheTablesAndTwoUrlsOfAServerAreOneShard() {
    ClickHouseOptions twice =
        options.withUrls(List.of(server.url(), URI.create(server.url() + "/")));
    List<ClickHouseStore> stores =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> ClickHouseStore.open(twice), task -> new Thread(task).start()))
            .limit(2)
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .toList();
    try {
      stores.get(0).append(oneSpan());
      await().atMost(Duration.ofSeconds(30)).until(() -> stores.get(1).serverErrors().isEmpty());
      assertThat(stores.get(1).counts().spans()).isEqualTo(1);
    } finally {
      stores.forEach(ClickHouseStore::close);
    }
  }

  @Test
  void spansExpireAfterTheLastTimeThatWasAskedForAndArchivedOnesNever() throws IOException {
    try (ClickHouseStore store = ClickHouseStore.open(options.withKeepFor(Duration.ofDays(30)));
        ClickHouseStore archive = store.archive()) {
      store.append(oneSpan());
      archive.append(oneSpan());
    }
    for (String table : List.of("spans", "archive_spans")) {
      server.query(
          "INSERT INTO %1$s SELECT * REPLACE (now64(9) - INTERVAL 20 DAY AS batch, toInt64(2) AS trace_low) FROM %1$s"
              .formatted(options.database() + "." + table));
    }
    try (ClickHouseStore store = ClickHouseStore.open(options)) {
      assertThat(store.keepFor()).isEqualTo(Duration.ofDays(30));
      assertThat(store.trace(new TraceId(1, 2))).isPresent();
    }
    try (ClickHouseStore store = ClickHouseStore.open(options.withKeepFor(Duration.ofDays(2)));
        ClickHouseStore archive = store.archive()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                assertThat(store.counts()).isEqualTo(new StoreCounts(1, 1, 0));
                assertThat(store.countByName(TimeRange.ALWAYS))
                    .containsExactly(new NameCount("a", 1, 0));
              });
      assertThat(archive.counts().spans()).isEqualTo(2);
    }
  }

  @Test
  void replicatedTablesHaveAPathEachThatClickHouseParses() throws IOException {
    List<String> tables =
        Schema.statements(1, "db", true).stream()
            .filter(each -> each.startsWith("CREATE TABLE"))
            .toList();
    for (String statement : tables) {
      String name = statement.replaceFirst("(?s)^[^.]*\\.(\\w+).*", "$1");
      assertThat(server.query("EXPLAIN AST " + statement))
          .containsPattern("Function Replicated\\w*MergeTree")
          .contains("/clickhouse/tables/{shard}/db/" + name + "\\'");
    }
    assertThat(tables).hasSizeGreaterThanOrEqualTo(8);
  }
}
