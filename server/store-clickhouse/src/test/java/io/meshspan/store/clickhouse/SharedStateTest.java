package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SharedDocuments.Document;
import io.meshspan.store.SpanFeed;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shared documents and the span feed, through which backends cooperate. */
@Tag("clickhouse")
final class SharedStateTest {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String LARGE = "ü'\\".repeat(5_000);

  @Test
  void theHighestVersionWinsAndOnlySmallBodiesAreListed() {
    try (ClickHouseStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      SharedDocuments documents = store.documents();
      documents.write("a'", 2, LARGE, HOUR_MILLIS);
      documents.write("a'", 1, "late", HOUR_MILLIS);
      documents.write("b", 1, "", HOUR_MILLIS);
      documents.write("expired", 1, "c", 0);

      Map<String, Document> listed = documents.list().byKey();

      assertThat(listed).containsOnlyKeys("a'", "b");
      assertThat(listed.get("a'").version()).isEqualTo(2);
      assertThat(listed.get("a'").body()).isEmpty();
      assertThat(listed.get("b").body()).contains("");
      assertThat(documents.read("a'").flatMap(Document::body)).contains(LARGE);
      assertThat(documents.read("expired")).isEmpty();
    }
  }

  @Test
  void theFeedHasTheBatchesOfAllShardsInTheOrderOfTheirArrival() {
    try (ClickHouseStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      List<List<Span>> sent =
          List.of(
              List.of(span(1, "z"), span(2, "a")), List.of(span(3, "a")), List.of(span(4, "a")));
      sent.forEach(
          batch -> assertThat(store.append(batch)).isInstanceOf(AppendOutcome.Stored.class));

      SpanFeed.Listing listing = store.feed().list(Duration.ofHours(1).toNanos());
      List<Long> ids = listing.batches().stream().map(SpanFeed.Batch::id).toList();
      Map<Long, List<Span>> read = store.feed().read(List.of(ids.get(0), ids.get(2)));

      assertThat(listing.shards()).hasSize(2);
      assertThat(listing.batches()).map(SpanFeed.Batch::spans).containsExactly(2L, 1L, 1L);
      assertThat(read).isEqualTo(Map.of(ids.get(0), sent.get(0), ids.get(2), sent.get(2)));
      assertThat(store.feed().list(0).batches()).isEmpty();
    }
  }

  @Test
  void answersWarnOfAShardThatOnlyAnotherBackendHas() {
    ClickHouseOptions both = TestClickHouse.shared().newDatabase();
    String added = both.urls().get(1).toString();
    try (ClickHouseStore restarted = ClickHouseStore.open(both);
        ClickHouseStore old = ClickHouseStore.open(both.withUrls(both.urls().subList(0, 1)))) {
      assertThat(warningsOf(old)).isEmpty();
      assertThat(warningsOf(restarted)).isEmpty();

      assertThat(warningsOf(old))
          .isNotEmpty()
          .allMatch(each -> each.kind() == StoreWarning.Kind.PARTIAL)
          .allSatisfy(each -> assertThat(each.message()).contains(added, "--store"));
      assertThat(old.serverErrors().orElseThrow()).contains(added);
      assertThat(old.error()).as("it still accepts spans").isEmpty();
    }
  }

  @Test
  void anotherUrlOfAKnownShardIsNoWarning() {
    ClickHouseOptions options = TestClickHouse.shared().newDatabase();
    List<URI> byName =
        options.urls().stream()
            .map(url -> URI.create("http://localhost:" + url.getPort()))
            .toList();
    assertThat(byName).isNotEqualTo(options.urls());
    try (ClickHouseStore one = ClickHouseStore.open(options);
        ClickHouseStore other = ClickHouseStore.open(options.withUrls(byName))) {
      assertThat(warningsOf(one)).isEmpty();
      assertThat(warningsOf(other)).isEmpty();
    }
  }

  /** Lists the documents, as a backend does once a second, and then runs a query. */
  private static List<StoreWarning> warningsOf(ClickHouseStore store) {
    var unused = store.documents().list();
    List<StoreWarning> warnings = new ArrayList<>();
    assertThat(store.withWarnings(warnings::add).countSpans(TimeRange.ALWAYS)).isZero();
    return warnings;
  }

  private static Span span(long id, String name) {
    return Span.builder(new TraceId(1, id), new SpanId(id), name)
        .resource(Resource.ofService("shop"))
        .times(id, id + 1)
        .build();
  }

  @Test
  void aShardThatWasDownIsRepairedAndThenServesTheDocumentAlone() throws IOException {
    try (TestClickHouse clickHouse = TestClickHouse.start(2)) {
      ClickHouseOptions options = clickHouse.newDatabase();
      try (ClickHouseStore store = ClickHouseStore.open(options);
          ClickHouseStore first =
              ClickHouseStore.open(options.withUrls(options.urls().subList(0, 1)))) {
        SharedDocuments documents = store.documents();
        documents.write("a", 1, "old", HOUR_MILLIS);
        clickHouse.shard(0).kill();
        documents.write("a", 2, LARGE, HOUR_MILLIS);
        clickHouse.shard(0).start();

        await()
            .atMost(LIMIT)
            .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
            .until(
                () ->
                    documents.list().shards() == 2
                        && first.documents().read("a").orElseThrow().version() == 2);
        clickHouse.shard(1).kill();

        Document copy = documents.read("a").orElseThrow();
        assertThat(copy.body()).contains(LARGE);
        assertThat(copy.ageMillis()).as("a copy keeps its age").isGreaterThan(5_000);
        clickHouse.shard(0).kill();
        assertThatThrownBy(documents::list).isInstanceOf(StoreUnavailableException.class);
      }
    }
  }
}
