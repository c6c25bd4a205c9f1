package io.meshspan.diagnosis.baseline.rhythm;

import static io.meshspan.diagnosis.support.Times.HOUR;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.diagnosis.support.BoundedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Holds the rhythms of all rules, and converts them to the JSON of the stored baselines. Not
 * thread-safe.
 */
public final class Rhythms {
  private static final int MAX_RHYTHMS = 50_000;

  record Key(String mesh, String kind, List<String> subjects, String detail) {}

  record Learnt(@JsonUnwrapped Key key, List<Occurrence> occurrences) {
    long expiresAt() {
      return occurrences.stream().mapToLong(Occurrence::expiresAt).max().orElse(0);
    }
  }

  private final FindingLog log;
  private final BoundedMap<Key, Learnt> byKey;
  private long cleanedAt;

  public Rhythms(FindingLog log, Runnable onDropped) {
    this.log = log;
    byKey = new BoundedMap<>(MAX_RHYTHMS, Learnt::expiresAt, onDropped);
  }

  /**
   * Returns a rhythm.
   *
   * @param finding the finding that reports an occurrence that is too long
   * @param detail tells several rhythms of that finding apart; may be empty
   */
  public Rhythm of(FindingKey finding, String detail) {
    FindingKey stable = finding.stable();
    Key key =
        new Key(
            stable.mesh().name(),
            stable.kind(),
            stable.subjects().stream().map(Subject::text).toList(),
            detail);
    return new Rhythm(this, key, since -> log.history().hasAlertedSince(finding, since));
  }

  List<Occurrence> get(Key key) {
    Learnt learnt = byKey.get(key);
    return learnt == null ? List.of() : learnt.occurrences();
  }

  List<Occurrence> getOrAdd(Key key, long now) {
    return byKey.getOrAdd(key, any -> new Learnt(key, new ArrayList<>()), now).occurrences();
  }

  public void forgetExpired(long now) {
    if (Math.abs(now - cleanedAt) > HOUR) {
      cleanedAt = now;
      byKey.values().removeIf(each -> each.expiresAt() < now);
    }
  }

  public int size() {
    return byKey.size();
  }

  /** Returns one JSON object for each rhythm. */
  public Stream<JsonNode> write() {
    return byKey.values().stream().map(StoredJson::write);
  }

  /**
   * Restores what {@link #write} has returned.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void read(Iterable<JsonNode> stored, long now) {
    for (JsonNode json : stored) {
      Learnt learnt = StoredJson.parser(Learnt.class).apply(json);
      List<Occurrence> kept = getOrAdd(learnt.key(), now);
      kept.clear();
      learnt.occurrences().forEach(each -> kept.add(each.bounded()));
    }
  }
}
