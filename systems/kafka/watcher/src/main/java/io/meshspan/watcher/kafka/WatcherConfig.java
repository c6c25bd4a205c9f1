package io.meshspan.watcher.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.internals.Topic;

/**
 * What a watcher reads.
 *
 * @param skipped facts that it does not ask for; they are no gaps
 * @param restartTime how long a broker may be away after a graceful shutdown
 */
public record WatcherConfig(
    NameSelection topics, NameSelection groups, Set<Fact> skipped, Duration restartTime) {
  /** Enough to reboot a broker's host. */
  public static final Duration DEFAULT_RESTART_TIME = Duration.ofMinutes(5);

  public static WatcherConfig everything() {
    NameSelection all = new NameSelection(List.of(), List.of());
    return new WatcherConfig(all, all, Set.of(), DEFAULT_RESTART_TIME);
  }

  /** All groups and transactions depend on Kafka's internal topics, so those need no inclusion. */
  boolean watchesTopic(String name) {
    return Topic.isInternal(name) ? !topics.excludes(name) : topics.contains(name);
  }
}
