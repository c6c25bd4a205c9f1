package io.meshspan.bench.kafkaclients;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** A fault of Kafka's clients, or healthy behaviour that resembles one. */
public enum ClientCase {
  STUCK_PARTITION("stuck-consumer"),
  SLOW_GROUP("lagging-group"),
  REBALANCE_STORM("rebalance-storm"),
  EMPTY_GROUP("empty-group"),
  RETENTION_LOSS("lost-records"),
  OPEN_TRANSACTION("open-transaction"),
  WRONG_PASSWORD("failed-login"),
  TOO_LARGE("oversized-batch"),
  QUOTA("throttled-client"),
  BATCH_CONSUMER(""),
  CONSUMER_RESTART(""),
  NEW_GROUP(""),
  IDLE_TOPIC(""),
  STEADY_GROUP("");

  /** The kind of finding that must name it; empty for a healthy case. */
  public final String kind;

  ClientCase(String kind) {
    this.kind = kind;
  }

  /** The cases of {@code faults kafka-clients}. */
  static List<ClientCase> drawn() {
    return List.copyOf(EnumSet.range(STUCK_PARTITION, IDLE_TOPIC));
  }

  boolean isHealthy() {
    return kind.isEmpty();
  }

  boolean hasGroup() {
    return this != WRONG_PASSWORD && this != TOO_LARGE && this != QUOTA;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
