package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.instrumentation.common.server.ReplicaColumns;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Reads the offsets of all partitions, and reports {@code consumer_group.log_status}. */
final class Logs {
  /**
   * An age takes about 12 searches, and each reads the broker's disk. The rest wait for the next
   * reading.
   */
  private static final int MAX_CALLS = 20;

  private final Admin admin;
  private final Requests requests;
  private final Settings settings;
  private final Transactions transactions;
  private final Map<TopicPartition, WatchedLog> logs = new HashMap<>();
  private Set<TopicPartition> current = Set.of();

  Logs(Admin admin, Requests requests, Settings settings, Transactions transactions) {
    this.settings = settings;
    this.transactions = transactions;
    this.admin = admin;
    this.requests = requests;
  }

  void report(ClusterMetadata cluster, Map<TopicPartition, List<Long>> commits, BrokerSpans spans) {
    List<TopicPartition> led =
        cluster.partitions().values().stream()
            .filter(each -> !each.isInternal() && cluster.answering().contains(each.leader()))
            .sorted(Comparator.comparingInt(Partition::leader))
            .map(Partition::name)
            .toList();
    // In this order, a concurrent write does not look like an open transaction.
    var starts =
        ask(Fact.START_OFFSETS, led, any -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    var ends =
        ask(
            Fact.END_OFFSETS,
            starts.keySet(),
            any -> OffsetSpec.latest(),
            IsolationLevel.READ_UNCOMMITTED);
    transactions.checkUse(cluster);
    List<TopicPartition> mayBeBlocked =
        ends.keySet().stream()
            .filter(
                name ->
                    transactions.mayBeInUse()
                        || commits.getOrDefault(name, List.of()).stream()
                            .anyMatch(each -> each < ends.get(name).offset()))
            .toList();
    var stables =
        ask(
            Fact.STABLE_OFFSETS,
            mayBeBlocked,
            any -> OffsetSpec.latest(),
            IsolationLevel.READ_COMMITTED);
    long now = spans.wallClock().toEpochMilli();
    logs.keySet().retainAll(cluster.partitions().keySet());
    ends.forEach(
        (name, answer) -> {
          long id = cluster.partitions().get(name).logId();
          long end = answer.offset();
          logs.compute(
                  name,
                  (any, old) ->
                      old == null || old.id != id || end < old.end
                          ? new WatchedLog(id, end, now)
                          : old)
              .update(
                  starts.get(name).offset(),
                  Math.min(end, stables.getOrDefault(name, answer).offset()),
                  end,
                  now);
        });
    current = ends.keySet();
    for (var byLeader :
        Partition.byLeader(current.stream().map(cluster.partitions()::get)).entrySet()) {
      for (List<Partition> part : Requests.batches(byLeader.getValue(), TypedSpan.MAX_LIST_SIZE)) {
        List<String> names = part.stream().map(each -> each.name().toString()).toList();
        var span = spans.consumerGroup().logStatus(names, column(part, log -> log.end));
        span.startOffsets(column(part, log -> log.start))
            .stableOffsets(column(part, log -> log.stable));
        ReplicaColumns replicas = new ReplicaColumns();
        part.forEach(each -> replicas.add(each.replicas(), each.inSync()));
        replicas.setOn(span, BrokerSpans::nameOf);
        spans.end(byLeader.getKey(), span.logIds(column(part, log -> log.id)));
      }
    }
  }

  private long[] column(List<Partition> part, ToLongFunction<WatchedLog> value) {
    return part.stream().map(each -> logs.get(each.name())).mapToLong(value).toArray();
  }

  /**
   * Searches the times of the records at these committed offsets, for about a second. Leaves out
   * tiered topics, in which each search can make a broker download a segment.
   */
  void searchAges(Map<TopicPartition, List<Long>> commits) {
    if (requests.skips(Fact.RECORD_AGES)) {
      return;
    }
    Function<TopicPartition, OptionalLong> question =
        name -> logs.get(name).nextQuestion(commits.get(name));
    Deque<TopicPartition> open =
        commits.keySet().stream()
            .filter(name -> current.contains(name) && question.apply(name).isPresent())
            .collect(Collectors.toCollection(ArrayDeque::new));
    settings.readPending(open.stream().map(TopicPartition::topic));
    open.removeIf(
        name ->
            settings.isPending(name.topic())
                || settings.of(name.topic()).isTiered()
                || !requests.gaps.mayAsk(Fact.RECORD_AGES, name));
    long deadline = System.nanoTime() + SECOND;
    for (int i = 0; i < MAX_CALLS && !open.isEmpty() && System.nanoTime() - deadline < 0; i++) {
      Map<TopicPartition, Long> times = new HashMap<>();
      while (!open.isEmpty() && times.size() < Requests.BATCH) {
        TopicPartition name = open.remove();
        question.apply(name).ifPresent(time -> times.put(name, time));
      }
      var answers =
          ask(
              Fact.RECORD_AGES,
              times.keySet(),
              name -> OffsetSpec.forTimestamp(times.get(name)),
              IsolationLevel.READ_UNCOMMITTED);
      answers.forEach(
          (name, found) ->
              logs.get(name).answer(times.get(name), found.offset(), found.timestamp()));
      open.addAll(answers.keySet());
    }
  }

  private Map<TopicPartition, ListOffsetsResultInfo> ask(
      Fact fact,
      Collection<TopicPartition> partitions,
      Function<TopicPartition, OffsetSpec> spec,
      IsolationLevel level) {
    Map<TopicPartition, ListOffsetsResultInfo> answers = new LinkedHashMap<>();
    for (List<TopicPartition> batch : Requests.batches(List.copyOf(partitions), Requests.BATCH)) {
      answers.putAll(
          requests.each(
              fact,
              batch,
              asked -> {
                var specs = asked.stream().collect(Collectors.toMap(name -> name, spec));
                return admin.listOffsets(specs, requests.timed(new ListOffsetsOptions(level)))
                    ::partitionResult;
              }));
    }
    return answers;
  }

  Optional<WatchedLog> find(TopicPartition partition) {
    return Optional.ofNullable(logs.get(partition));
  }

  boolean mayHaveMarkers() {
    return transactions.mayBeInUse();
  }

  boolean isAnyBlocked() {
    return current.stream().anyMatch(each -> logs.get(each).isBlocked);
  }
}
