package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Consumption;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The latest failed and slow spans of consumers that OpenTelemetry traces. They are matched by
 * group and partition, since a consumer is rarely in the mesh of its brokers.
 */
public final class ConsumerSpans {
  private static final int MAX_PARTITIONS = 20_000;
  private static final int MAX_CLIENT_ID = 80;
  private static final long SLOW = SECOND / 100;

  /** A span of a consumer. {@code error} is empty unless it failed. */
  record Example(SpanRef ref, Optional<String> error, long endedAt) {
    Statement statement() {
      return error
          .map(
              text ->
                  Sentence.CONSUMER_SPAN_FAILS.with(
                      ref.name(), ref.node(), text.isEmpty() ? "" : ": " + text))
          .orElseGet(
              () ->
                  Sentence.CONSUMER_SPAN_TAKES.with(
                      ref.name(), ref.node(), Duration.ofNanos(ref.durationNanos())));
    }
  }

  /** {@code partition} is only a topic for a span that processes a batch. */
  private record Key(String group, String partition) {}

  private static final class Examples {
    Example failed;
    long failingSince;
    Statement failure;
    Example slow;
    long usedAt;
  }

  private final BoundedMap<Key, Examples> examples;

  public ConsumerSpans(Runnable onDropped) {
    examples = new BoundedMap<>(MAX_PARTITIONS, each -> each.usedAt, onDropped);
  }

  public void onSpan(Span span, Node node, long now) {
    if (span.kind() != SpanKind.CONSUMER) {
      return;
    }
    boolean isFailed = SpanOutcome.hasError(span);
    if (!isFailed && (span.durationNanos() < SLOW || isPoll(span))) {
      return;
    }
    Consumption consumed = Consumption.of(span);
    if (consumed.group().isEmpty()) {
      return;
    }
    Examples own =
        examples.getOrAdd(
            new Key(consumed.group(), consumed.partition()), any -> new Examples(), now);
    own.usedAt = now;
    long end = span.endEpochNanos();
    if (isFailed) {
      if (own.failed == null || end - own.failed.endedAt() > MINUTE) {
        own.failingSince = end;
      }
      own.failed =
          new Example(SpanRef.of(span, node.name()), Optional.of(SpanErrors.of(span)), end);
      own.failure = failure(span, node, consumed, own.failed.error().orElseThrow());
    } else if (own.slow == null
        || span.durationNanos() > own.slow.ref().durationNanos()
        || end - own.slow.endedAt() > MINUTE) {
      own.slow = new Example(SpanRef.of(span, node.name()), Optional.empty(), end);
    }
  }

  private static Statement failure(Span span, Node node, Consumption consumed, String error) {
    // Each messaging system has its own key for the offset.
    Object where =
        span.attributes().stream()
            .filter(each -> each.key().endsWith(".offset"))
            .findFirst()
            .<Object>map(each -> Sentence.AT_OFFSET.with(each.value().text(), consumed.partition()))
            .orElse(consumed.partition());
    String client = Texts.shortened(Attributes.text(span, "messaging.client.id"), MAX_CLIENT_ID);
    return Sentence.CONSUMER_FAILS_AT.with(
        client.isEmpty() ? node : Sentence.CLIENT_ON_NODE.with(client, node),
        where,
        error.isEmpty() ? "" : ": " + Texts.code(error));
  }

  /** Returns the error that a consumer has repeated since a time. One failure may be chance. */
  Optional<Statement> repeatedFailure(String group, List<PartitionLag> partitions, long since) {
    return examplesOf(group, partitions)
        .filter(
            each ->
                each.failed != null && each.failed.endedAt() > Math.max(since, each.failingSince))
        .max(Comparator.comparingLong(each -> each.failed.endedAt()))
        .map(each -> each.failure);
  }

  /** A poll lasts until records arrive, which says nothing about the consumer's speed. */
  private static boolean isPoll(Span span) {
    return Attributes.text(span, "messaging.operation.type").equals("receive")
        || Attributes.text(span, "messaging.operation").equals("receive");
  }

  private Stream<Examples> examplesOf(String group, List<PartitionLag> partitions) {
    return partitions.stream()
        .flatMap(each -> Stream.of(each.partition(), each.topic()))
        .map(each -> examples.get(new Key(group, each)))
        .filter(Objects::nonNull);
  }

  /** Returns the start of the earliest series of failures that lasted beyond a time. */
  Optional<Long> failingSince(String group, List<PartitionLag> partitions, long time) {
    return examplesOf(group, partitions)
        .filter(each -> each.failed != null && each.failed.endedAt() >= time)
        .map(each -> each.failingSince)
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns the latest failed span that ended after a time, and the slowest one if it took at least
   * {@code minNanos}.
   */
  List<Example> find(String group, List<PartitionLag> partitions, long since, long minNanos) {
    List<Examples> own = examplesOf(group, partitions).toList();
    Predicate<Example> isRecent = each -> each != null && each.endedAt() >= since;
    return Stream.of(
            own.stream()
                .map(each -> each.failed)
                .filter(isRecent)
                .max(Comparator.comparingLong(Example::endedAt)),
            own.stream()
                .map(each -> each.slow)
                .filter(isRecent)
                .max(Comparator.comparingLong(each -> each.ref().durationNanos()))
                .filter(each -> each.ref().durationNanos() >= minNanos))
        .flatMap(Optional::stream)
        .toList();
  }
}
