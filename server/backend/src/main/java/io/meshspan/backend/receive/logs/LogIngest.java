package io.meshspan.backend.receive.logs;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.Ingest;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores log records within their limits, and counts them by outcome. Thread-safe. */
public final class LogIngest {
  private static final String SDK_NAME = "telemetry.sdk.name";

  // Further services keep their records without flags.
  private static final int MAX_SDKS = 1_000;
  private static final int MAX_SDK_CHARS = 200;

  private final Set<String> sdksWithFlags = ConcurrentHashMap.newKeySet();
  private final SpanStore store;
  private final Consumer<List<Span>> observer;
  private final RecentRecords recent = new RecentRecords();
  private final LongAdder stored = new LongAdder();
  private final LongAdder filtered = new LongAdder();
  private final LongAdder overLimit = new LongAdder();
  private final LongAdder invalid = new LongAdder();

  /** The observer receives new records and error counts. */
  public LogIngest(SpanStore store, Consumer<List<Span>> observer) {
    this.store = store;
    this.observer = observer;
  }

  /** Stores the result of a {@link LogBatch}, and adds the records over a limit to it. */
  public DecodedBatch append(DecodedBatch batch) throws RejectedMessageException {
    batch.checkRoom();
    int unsampled = removeUnsampled(batch.spans());
    List<Span> admitted = batch.spans().stream().filter(recent::admit).toList();
    List<Span> records = admitted.stream().filter(each -> !each.events().isEmpty()).toList();
    // Backends that share a store pass error counts to their leader through it.
    List<Span> written = store.isRemote() ? admitted : records;
    AppendOutcome outcome =
        written.isEmpty() ? new AppendOutcome.Stored(0, 0, 0) : store.append(written);
    if (outcome instanceof AppendOutcome.Refused refused) {
      throw Ingest.rejected(refused.reason());
    }
    long inFullTraces = ((AppendOutcome.Stored) outcome).beyondTraceLimit();
    batch.reject(RejectReason.LOG_LIMIT, inFullTraces + batch.spans().size() - admitted.size());
    stored.add(records.size() - inFullTraces);
    filtered.add(batch.filtered() + unsampled);
    batch
        .rejected()
        .forEach(
            (reason, count) -> (reason == RejectReason.LOG_LIMIT ? overLimit : invalid).add(count));
    observer.accept(admitted.stream().filter(recent::markStored).toList());
    return batch;
  }

  /**
   * Flags of 0 mean "not sampled", or that the sender does not set them: OTLP makes them optional.
   * Returns the number of removed records.
   */
  private int removeUnsampled(List<Span> batch) {
    for (Span each : batch) {
      if (each.flags() != 0
          && each.resource().text(SDK_NAME).isPresent()
          && sdksWithFlags.size() < MAX_SDKS) {
        sdksWithFlags.add(sdkOf(each));
      }
    }
    int before = batch.size();
    batch.removeIf(
        each ->
            each.flags() == 0
                && !each.events().isEmpty()
                && sdksWithFlags.contains(sdkOf(each))
                && !store.isKnown(each.traceId()));
    return before - batch.size();
  }

  private static String sdkOf(Span record) {
    return Stream.of("service.name", SDK_NAME, "telemetry.sdk.version")
        .flatMap(key -> record.resource().text(key).stream())
        .map(text -> Texts.shortened(text, MAX_SDK_CHARS))
        .collect(Collectors.joining(" "));
  }

  /** The records since the start by outcome, including repeated ones. */
  public Map<String, Long> counts() {
    return new TreeMap<>(
        Map.of(
            "stored",
            stored.sum(),
            "filtered",
            filtered.sum(),
            "over_limit",
            overLimit.sum(),
            "invalid",
            invalid.sum()));
  }
}
