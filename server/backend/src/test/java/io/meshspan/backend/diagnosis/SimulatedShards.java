package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;

import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SpanFeed;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A shared store with two shards in memory, which measures ages by the simulated time. ClickHouse
 * cannot do that; {@link SharedDiagnosisTest} runs against it in real time.
 */
final class SimulatedShards {
  private final SimulatedTime time;
  private final Map<String, StoredDocument> documents = new HashMap<>();
  private final List<StoredBatch> batches = new ArrayList<>();
  private final Set<String> up = new HashSet<>(Set.of("a", "b"));

  private record StoredDocument(String key, long version, long writtenAt, String body) {}

  private record StoredBatch(long id, String shard, long arrivedAt, List<Span> spans) {}

  SimulatedShards(SimulatedTime time) {
    this.time = time;
  }

  void stop(String shard) {
    up.remove(shard);
  }

  void start(String shard) {
    up.add(shard);
  }

  /** Returns false if no shard is up. */
  boolean insert(List<Span> spans) {
    List<String> shards = up.stream().sorted().toList();
    if (!shards.isEmpty()) {
      String shard = shards.get(batches.size() % shards.size());
      batches.add(new StoredBatch(batches.size(), shard, time.now(), spans));
    }
    return !shards.isEmpty();
  }

  /**
   * The store as one backend sees it.
   *
   * @param unreachable the shards from which that backend is cut off; may change later
   */
  SharedDiagnosis.Store connect(Set<String> unreachable) {
    Connection connection = new Connection(unreachable);
    return new SharedDiagnosis.Store(
        connection, connection, () -> !unreachable.containsAll(up), () -> Duration.ZERO);
  }

  private final class Connection implements SpanFeed, SharedDocuments {
    private final Set<String> unreachable;

    Connection(Set<String> unreachable) {
      this.unreachable = unreachable;
    }

    private Set<String> reach() {
      Set<String> shards = new HashSet<>(up);
      shards.removeAll(unreachable);
      if (shards.isEmpty()) {
        throw new StoreUnavailableException("no shard answers");
      }
      return shards;
    }

    @Override
    public SpanFeed.Listing list(long maxAgeNanos) {
      Set<String> shards = reach();
      long now = time.now();
      return new SpanFeed.Listing(
          batches.stream()
              .filter(
                  each -> shards.contains(each.shard()) && now - each.arrivedAt() <= maxAgeNanos)
              .map(
                  each ->
                      new SpanFeed.Batch(each.id(), now - each.arrivedAt(), each.spans().size()))
              .toList(),
          shards);
    }

    @Override
    public SharedDocuments.Listing list() {
      int shards = reach().size();
      return new SharedDocuments.Listing(
          documents.values().stream().collect(Collectors.toMap(StoredDocument::key, this::withAge)),
          shards);
    }

    @Override
    public Map<Long, List<Span>> read(List<Long> ids) {
      Set<String> shards = reach();
      return ids.stream()
          .map(id -> batches.get(id.intValue()))
          .filter(each -> shards.contains(each.shard()))
          .collect(Collectors.toMap(StoredBatch::id, StoredBatch::spans));
    }

    @Override
    public Optional<Document> read(String key) {
      var unused = reach();
      return Optional.ofNullable(documents.get(key)).map(this::withAge);
    }

    @Override
    public void write(String key, long version, String body, long keepMillis) {
      var unused = reach();
      documents.merge(
          key,
          new StoredDocument(key, version, time.now(), body),
          (old, next) -> old.version() > version ? old : next);
    }

    private Document withAge(StoredDocument stored) {
      long ageMillis = (time.now() - stored.writtenAt()) / MILLI;
      return new Document(stored.key(), stored.version(), ageMillis, Optional.of(stored.body()));
    }
  }
}
