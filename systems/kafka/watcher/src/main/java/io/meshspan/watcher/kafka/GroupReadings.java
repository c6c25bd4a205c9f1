package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.consumergroup.GroupState;
import io.meshspan.api.consumergroup.MemberChangeReason;
import io.meshspan.api.consumergroup.StatusSpan;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Turns the readings of one group into its status and the changes of its members. */
final class GroupReadings {
  private static final long RESTLESS = 45 * SECOND;
  private static final Comparator<TopicPartition> BY_NAME =
      Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

  private GroupDescription group;
  private Map<TopicPartition, Long> committed; // null before the first status

  private long restlessUntil;
  private long readAt;
  private OptionalLong committedAfter = OptionalLong.empty();

  GroupReadings(GroupDescription first, long now) {
    group = first;
    restlessUntil = now;
  }

  int coordinator() {
    return group.coordinator();
  }

  /** Whether its members have changed lately. */
  boolean isRestless(long now) {
    return now - restlessUntil < 0;
  }

  void reportMembers(GroupDescription next, BrokerSpans spans) {
    GroupDescription old = group;
    group = next;
    if (old.hasUnknownMembers() || next.hasUnknownMembers()) {
      return;
    }
    if (old.epoch() != next.epoch() || !old.members().keySet().equals(next.members().keySet())) {
      restlessUntil = spans.now() + RESTLESS;
      reportChanges(old, next, MemberChangeReason.DEPARTED, spans);
      reportChanges(next, old, MemberChangeReason.JOINED, spans);
    }
  }

  private void reportChanges(
      GroupDescription with,
      GroupDescription without,
      MemberChangeReason change,
      BrokerSpans spans) {
    with.members()
        .forEach(
            (id, member) -> {
              if (!without.members().containsKey(id)) {
                spans.end(
                    group.coordinator(),
                    spans
                        .consumerGroup()
                        .memberChange(ClientNames.clean(group.name()), change)
                        .memberId(ClientNames.clean(id))
                        .memberName(member.client())
                        .memberHost(member.host())
                        .memberCount(group.members().size()));
              }
            });
  }

  void reportStatus(
      Map<TopicPartition, Long> offsets,
      Predicate<TopicPartition> isWatched,
      Function<TopicPartition, Optional<WatchedLog>> logs,
      boolean mayHaveTransactions,
      BrokerSpans spans) {
    if (committed != null && !committed.entrySet().containsAll(offsets.entrySet())) {
      committedAfter = OptionalLong.of(readAt);
    }
    committed = offsets;
    readAt = spans.now();
    Map<TopicPartition, String> owners = new HashMap<>();
    group
        .members()
        .forEach((id, member) -> member.partitions().forEach(each -> owners.put(each, id)));
    Set<TopicPartition> read =
        group.isStable() && !owners.isEmpty() ? owners.keySet() : offsets.keySet();
    if (!read.isEmpty() && read.stream().noneMatch(isWatched)) {
      return;
    }
    List<TopicPartition> all =
        Stream.concat(offsets.keySet().stream(), owners.keySet().stream())
            .distinct()
            .filter(isWatched)
            .sorted(BY_NAME)
            .toList();
    for (List<TopicPartition> part :
        all.isEmpty() ? List.of(all) : Requests.batches(all, TypedSpan.MAX_LIST_SIZE)) {
      StatusSpan span =
          spans
              .consumerGroup()
              .status(ClientNames.clean(group.name()), group.state())
              .protocol(group.protocol())
              .partitionCount(all.size())
              .partitions(part.stream().map(TopicPartition::toString).toList())
              .committedOffsets(part.stream().mapToLong(this::offsetOf).toArray());
      if (group.state() == GroupState.EMPTY) {
        span.memberCount(0);
        // Members also commit unchanged offsets, which cannot be seen.
        committedAfter.ifPresent(at -> span.idleTime((spans.now() - at) / 1e9));
      } else if (!group.hasUnknownMembers()) {
        addMembers(span.memberCount(group.members().size()), part, owners);
      }
      List<WatchedLog.Age> ages =
          part.stream()
              .map(
                  each ->
                      logs.apply(each)
                          .map(log -> ageOf(log, offsetOf(each), mayHaveTransactions))
                          .orElse(WatchedLog.Age.NONE))
              .toList();
      if (!ages.stream().allMatch(WatchedLog.Age.NONE::equals)) {
        span.ages(ages.stream().mapToLong(WatchedLog.Age::exact).toArray())
            .minAges(ages.stream().mapToLong(WatchedLog.Age::atLeast).toArray());
      }
      spans.end(group.coordinator(), span);
    }
  }

  private long offsetOf(TopicPartition partition) {
    return committed.getOrDefault(partition, -1L);
  }

  private static WatchedLog.Age ageOf(WatchedLog log, long offset, boolean mayHaveTransactions) {
    return mayHaveTransactions && log.mayEndWithMarkers(offset)
        ? new WatchedLog.Age(-1, 0)
        : log.ageAt(offset);
  }

  private void addMembers(
      StatusSpan span, List<TopicPartition> part, Map<TopicPartition, String> owners) {
    Stream<String> idle =
        group.members().keySet().stream()
            .filter(id -> group.members().get(id).partitions().isEmpty());
    List<String> ids =
        Stream.concat(part.stream().map(owners::get).filter(Objects::nonNull), idle)
            .distinct()
            .limit(TypedSpan.MAX_LIST_SIZE)
            .toList();
    span.owners(
            part.stream()
                .mapToLong(each -> owners.containsKey(each) ? ids.indexOf(owners.get(each)) : -1)
                .toArray())
        .memberNames(ids.stream().map(id -> group.members().get(id).client()).toList())
        .memberHosts(ids.stream().map(id -> group.members().get(id).host()).toList());
  }
}
