package io.meshspan.cli.kafka.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/** The topic {@code orders}: every broker has a replica of every partition. */
public final class OrderTopic implements AutoCloseable {
  public static final String NAME = "orders";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Admin admin;
  private final int brokers;

  private OrderTopic(Admin admin, int brokers) {
    this.admin = admin;
    this.brokers = brokers;
  }

  /**
   * Connects to a cluster.
   *
   * @param bootstrapServers all brokers, whose ids count from 1
   */
  public static OrderTopic connect(String bootstrapServers) {
    return new OrderTopic(
        Admin.create(Map.of("bootstrap.servers", bootstrapServers)),
        bootstrapServers.split(",", -1).length);
  }

  /**
   * Creates the topic or adds partitions, with leaders spread evenly. Waits for all brokers first.
   *
   * @return the number of partitions, which is larger if the topic had more
   * @throws IllegalStateException if the cluster refuses, or is not ready within five minutes
   */
  public int growTo(int partitions) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() < end) {
      try {
        int existing = admin.listTopics().names().get().contains(NAME) ? partitions().size() : 0;
        if (existing >= partitions) {
          return existing;
        }
        if (admin.describeCluster().nodes().get().size() == brokers) {
          add(existing, partitions);
        }
      } catch (ExecutionException e) {
        // A broker's metadata may not show yet what the controller has created.
        if (!(e.getCause() instanceof RetriableException
            || e.getCause() instanceof TopicExistsException
            || e.getCause() instanceof InvalidPartitionsException)) {
          throw new IllegalStateException("cannot create the topic: " + e.getMessage(), e);
        }
      }
      TimeUnit.MILLISECONDS.sleep(250);
    }
    throw new IllegalStateException(
        "the brokers are not ready after " + TIMEOUT.toSeconds() + " s");
  }

  private void add(int from, int to) throws ExecutionException, InterruptedException {
    if (from == 0) {
      Map<Integer, List<Integer>> replicas =
          IntStream.range(0, to).boxed().collect(Collectors.toMap(each -> each, this::replicas));
      admin.createTopics(List.of(new NewTopic(NAME, replicas))).all().get();
    } else {
      List<List<Integer>> replicas = IntStream.range(from, to).mapToObj(this::replicas).toList();
      admin.createPartitions(Map.of(NAME, NewPartitions.increaseTo(to, replicas))).all().get();
    }
  }

  /** The first replica leads. */
  private List<Integer> replicas(int partition) {
    return IntStream.range(0, brokers).mapToObj(i -> (partition + i) % brokers + 1).toList();
  }

  /** Whether each partition has the leader that it was created with, and all replicas in sync. */
  public boolean isBalanced() throws ExecutionException, InterruptedException {
    return partitions().stream()
        .allMatch(
            each -> each.replicas().get(0).equals(each.leader()) && each.isr().size() == brokers);
  }

  private List<TopicPartitionInfo> partitions() throws ExecutionException, InterruptedException {
    return admin.describeTopics(List.of(NAME)).allTopicNames().get().get(NAME).partitions();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
