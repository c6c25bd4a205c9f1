package io.meshspan.watcher.kafka;

import io.meshspan.api.mesh.DiskStatusSpan;
import io.meshspan.api.runtime.CounterRole;
import io.meshspan.api.runtime.CounterSpan;
import io.meshspan.api.runtime.CounterUnit;
import io.meshspan.instrumentation.common.server.ClientNames;
import io.meshspan.instrumentation.common.server.NodeSpans;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.errors.KafkaStorageException;

/** Reports each broker's log directories, and the topic that will be its largest in an hour. */
final class Disks {
  private static final int HOUR_SECONDS = 3600;

  /** The bytes of each topic on one broker. */
  private record Sizes(long at, Map<String, Long> byTopic) {}

  private final Gaps gaps;
  private final Map<Integer, Sizes> previous = new HashMap<>();

  Disks(Gaps gaps) {
    this.gaps = gaps;
  }

  void report(int broker, Map<String, LogDirDescription> directories, BrokerSpans spans) {
    Sizes sizes = new Sizes(spans.now(), new HashMap<>());
    directories.forEach(
        (path, directory) -> {
          DiskStatusSpan span = spans.mesh().diskStatus(ClientNames.clean(path));
          if (directory.error() instanceof KafkaStorageException) {
            span.diskError("its log has the error");
          } else if (directory.totalBytes().isPresent() && directory.usableBytes().isPresent()) {
            span.diskSize(directory.totalBytes().getAsLong())
                .diskFree(directory.usableBytes().getAsLong());
          } else if (directory.error() == null) {
            gaps.add(
                Fact.DISKS, "Free disk space is not watched: brokers report it from Kafka 3.3 on.");
          }
          spans.end(broker, span);
          directory
              .replicaInfos()
              .forEach(
                  (partition, replica) ->
                      sizes.byTopic().merge(partition.topic(), replica.size(), Long::sum));
        });
    Sizes old = previous.put(broker, sizes);
    if (old != null && !sizes.byTopic().isEmpty()) {
      reportGrowth(old, sizes, spans.of(broker));
    }
  }

  private static void reportGrowth(Sizes old, Sizes sizes, NodeSpans spans) {
    double seconds = (sizes.at() - old.at()) / 1e9;
    Map<String, Double> rates = new HashMap<>();
    sizes
        .byTopic()
        .forEach(
            (topic, size) ->
                rates.put(
                    topic, Math.max(0, size - old.byTopic().getOrDefault(topic, 0L)) / seconds));
    String topic =
        Collections.max(
            rates.keySet(),
            Comparator.comparingDouble(
                each -> sizes.byTopic().get(each) + HOUR_SECONDS * rates.get(each)));
    double total = rates.values().stream().mapToDouble(each -> each).sum();
    spans.record(
        List.of(
            runtime -> {
              CounterSpan span =
                  runtime
                      .counter("growth", rates.get(topic))
                      .declared(true)
                      .role(CounterRole.SPACE)
                      .unit(CounterUnit.BYTES_PER_SECOND)
                      .subject("topic " + topic)
                      .size(sizes.byTopic().get(topic));
              // The name also gets its own attribute, so that redaction finds it.
              span.span().setAttribute("messaging.destination.name", topic);
              return total > 0 ? span.share(rates.get(topic) / total) : span;
            }));
  }
}
