package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Sends a batch, and splits it if the backend rejects it: the request may be too large, or a single
 * span malformed. Remembers the outcome of each part until the batch is settled, so that no span is
 * sent or counted twice. Not thread-safe.
 */
final class BatchSplitter {
  /** Bounds the search for malformed spans at twice as many requests. */
  private static final int MAX_SPLITS = 32;

  /** Rejections beyond those that isolate one span, after which the batch is given up. */
  private static final int EXTRA_REJECTIONS = 3;

  private final Function<List<SpanData>, ExportResult> exporter;
  private final RequestSizeLimit sizeLimit;
  private final Map<String, SpanPlace> outcomes = new HashMap<>();

  BatchSplitter(Function<List<SpanData>, ExportResult> exporter, LongSupplier nanoClock) {
    this.exporter = exporter;
    this.sizeLimit = new RequestSizeLimit(nanoClock);
  }

  /** Sends the spans without an outcome. */
  ExportResult send(List<SpanData> spans) {
    List<SpanData> remaining = unsettled(spans);
    boolean isTooLarge = sizeLimit.isExceededBy(remaining);
    ExportResult result =
        remaining.isEmpty() || isTooLarge ? ExportResult.ACCEPTED : export(remaining);
    if (isTooLarge || (result.kind() == ExportResult.Kind.REJECTED && remaining.size() > 1)) {
      result = sendParts(remaining, result);
    }
    boolean isSettled =
        result.kind() == ExportResult.Kind.ACCEPTED || result.kind() == ExportResult.Kind.REJECTED;
    if (outcomes.isEmpty() || !isSettled) {
      return result;
    }
    record(unsettled(spans), result);
    List<ExportResult.LostSpans> lostSpans = lostSpans(spans);
    boolean isAnyAccepted =
        lostSpans.stream().mapToInt(each -> each.spans().size()).sum() < spans.size();
    return isAnyAccepted ? ExportResult.accepted(result.reason(), lostSpans) : result;
  }

  /** Settles the remaining spans without sending them. */
  List<ExportResult.LostSpans> giveUp(List<SpanData> spans, SpanPlace reason) {
    unsettled(spans).forEach(span -> outcomes.put(id(span), reason));
    return lostSpans(spans);
  }

  List<SpanData> unsettled(List<SpanData> spans) {
    return outcomes.isEmpty()
        ? spans
        : spans.stream().filter(span -> !outcomes.containsKey(id(span))).toList();
  }

  /**
   * Returns the result of the last part if it must be retried. Otherwise returns a rejection, or a
   * warning if nothing was rejected.
   */
  private ExportResult sendParts(List<SpanData> spans, ExportResult batchResult) {
    int maxRejections =
        Integer.SIZE - Integer.numberOfLeadingZeros(spans.size()) + EXTRA_REJECTIONS;
    Deque<List<SpanData>> parts = new ArrayDeque<>();
    split(spans, parts);
    ExportResult summary = batchResult;
    boolean isAnyAccepted = false;
    int requests = 0;
    int splits = 1;
    while (!parts.isEmpty()) {
      List<SpanData> part = parts.pop();
      if (sizeLimit.isExceededBy(part)) {
        split(part, parts);
        continue;
      }
      ExportResult result = export(part);
      boolean isAccepted = result.kind() == ExportResult.Kind.ACCEPTED;
      if (!isAccepted && result.kind() != ExportResult.Kind.REJECTED) {
        return result;
      }
      isAnyAccepted |= isAccepted;
      if (!isAccepted || summary.reason().isEmpty()) {
        summary = result;
      }
      if (!isAnyAccepted && ++requests >= maxRejections) {
        return summary;
      } else if (isAccepted
          || part.size() == 1
          || (result.cause() != ExportResult.Cause.TOO_LARGE && ++splits > MAX_SPLITS)) {
        record(part, result);
      } else {
        split(part, parts);
      }
    }
    return summary;
  }

  private ExportResult export(List<SpanData> spans) {
    ExportResult result = exporter.apply(spans);
    if (result.cause() == ExportResult.Cause.TOO_LARGE) {
      sizeLimit.rejected(spans);
    }
    return result;
  }

  private static void split(List<SpanData> spans, Deque<List<SpanData>> into) {
    int half = spans.size() / 2;
    into.push(spans.subList(half, spans.size()));
    into.push(spans.subList(0, half));
  }

  private void record(List<SpanData> spans, ExportResult result) {
    SpanPlace place =
        result.kind() == ExportResult.Kind.ACCEPTED ? SpanPlace.EXPORTED : SpanPlace.REFUSED;
    spans.forEach(span -> outcomes.put(id(span), place));
    for (ExportResult.LostSpans each : result.lostSpans()) {
      each.spans().forEach(span -> outcomes.put(id(span), each.reason()));
    }
  }

  /** Only for these spans: the spool may have dropped others in the meantime. */
  private List<ExportResult.LostSpans> lostSpans(List<SpanData> spans) {
    Map<SpanPlace, List<SpanData>> lost = new EnumMap<>(SpanPlace.class);
    for (SpanData span : spans) {
      SpanPlace place = outcomes.get(id(span));
      if (place != SpanPlace.EXPORTED) {
        lost.computeIfAbsent(place, any -> new ArrayList<>()).add(span);
      }
    }
    outcomes.clear();
    return lost.entrySet().stream()
        .map(each -> new ExportResult.LostSpans(each.getValue(), each.getKey()))
        .toList();
  }

  private static String id(SpanData span) {
    return span.getTraceId() + span.getSpanId();
  }
}
