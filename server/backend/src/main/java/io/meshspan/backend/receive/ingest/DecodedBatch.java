package io.meshspan.backend.receive.ingest;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;

/** The spans of one message, how many were rejected, by reason, and warnings. */
public final class DecodedBatch {
  private static final int MAX_WARNINGS = 5;

  /** Small beside any heap, and large enough that checks cost nothing. */
  private static final long CHECK_INTERVAL_BYTES = 1 << 19;

  /** The store's index overhead for each span. */
  private static final long INDEX_BYTES = 256;

  /** The log and the memtable each copy the content, which is at most a message. */
  private static final long COPIES = 2;

  private final List<Span> spans = new ArrayList<>();
  private final Map<RejectReason, Long> rejected = new EnumMap<>(RejectReason.class);
  private final Map<String, Map<RejectReason, Long>> rejectedByService = new HashMap<>();
  private final Map<RejectReason, String> details = new EnumMap<>(RejectReason.class);
  private final Map<String, JsonInput.Place> warnings = new LinkedHashMap<>();

  private final String items;
  private final ReceiveLimits limits;
  private long filtered;
  private long discarded;
  private long heapBytes;
  private long nextCheck;
  private boolean isOutOfRoom;

  public DecodedBatch(ReceiveLimits limits) {
    this("spans", limits);
  }

  /** Creates a batch of other items than spans, with their name for the client. */
  public DecodedBatch(String items, ReceiveLimits limits) {
    this.items = items;
    this.limits = limits;
  }

  /** Counts a valid item that is not meant to be kept. The client is not told. */
  public void filter() {
    filtered++;
  }

  public long filtered() {
    return filtered;
  }

  /** Adds a span. If the heap is full, it discards all, and {@link #checkRoom} throws. */
  public void add(Span span) {
    heapBytes += SpanHeapUsage.ofOwn(span);
    if (!isOutOfRoom && heapBytes >= nextCheck) {
      nextCheck = heapBytes + CHECK_INTERVAL_BYTES;
      long toStore =
          spans.size() * INDEX_BYTES + COPIES * Math.min(heapBytes, limits.messageBytes());
      isOutOfRoom = !limits.hasRoom().test(toStore);
    }
    if (isOutOfRoom) {
      discarded += spans.size() + 1;
      spans.clear();
    } else {
      spans.add(span);
    }
  }

  /** The number of valid spans, including those that a full heap has discarded. */
  public long size() {
    return spans.size() + discarded;
  }

  /** Must be called before the spans are used. */
  public void checkRoom() throws RejectedMessageException {
    if (isOutOfRoom) {
      throw new RejectedMessageException(
          RejectedMessageException.Kind.NO_ROOM,
          "the backend's heap is full: send this batch again later; if that fails too, send smaller batches or raise -Xmx");
    }
  }

  public void reject(RejectReason reason, long count) {
    if (count > 0) {
      rejected.merge(reason, count, Long::sum);
    }
  }

  /** Rejects one span. The client gets the detail of the first span of each reason. */
  public void reject(RejectReason reason, Supplier<String> detail) {
    reject(reason, 1);
    details.computeIfAbsent(reason, any -> " (" + detail.get() + ")");
  }

  /** Rejects one span of a service, which is "" if it is unknown. */
  public void reject(RejectReason reason, String service) {
    reject(reason, 1);
    attribute(reason, 1, service);
  }

  /** Names the service of spans that were rejected without it. Does nothing for "". */
  public void attribute(RejectReason reason, long count, String service) {
    if (count > 0 && !service.isEmpty()) {
      rejectedByService
          .computeIfAbsent(service, any -> new EnumMap<>(RejectReason.class))
          .merge(reason, count, Long::sum);
    }
  }

  /** The rejected spans whose service is known. */
  Map<String, Map<RejectReason, Long>> rejectedByService() {
    return rejectedByService;
  }

  /** Reports a problem that rejects no span. The client gets the first few. */
  public void warn(String warning, JsonInput.Place place) {
    if (warnings.size() < MAX_WARNINGS) {
      warnings.putIfAbsent(warning, place);
    }
  }

  /** Whether there is neither a rejected span nor a warning. */
  public boolean isFullSuccess() {
    return rejected.isEmpty() && warnings.isEmpty();
  }

  public List<Span> spans() {
    return spans;
  }

  public Map<RejectReason, Long> rejected() {
    return rejected;
  }

  public long rejectedSpans() {
    return rejected.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The number of rejected spans by reason, and the warnings, as a message for the client. */
  public String reasons() {
    StringJoiner text = new StringJoiner("; ", rejected.isEmpty() ? "" : items + " refused: ", "");
    rejected.forEach(
        (reason, count) ->
            text.add(count + ": " + reason.text() + details.getOrDefault(reason, "")));
    warnings.forEach((warning, place) -> text.add(place + ": " + warning));
    return text.toString();
  }
}
