package io.meshspan.watcher.kafka.connection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;

/** An admin client that has reached its cluster. */
public final class KafkaConnection implements AutoCloseable {
  private final Admin admin;
  private final String clusterId;

  private KafkaConnection(Admin admin) {
    this.admin = admin;
    this.clusterId =
        admin.describeCluster().clusterId().toCompletionStage().toCompletableFuture().join();
  }

  public static KafkaConnection open(
      String bootstrapServers, Optional<Path> config, List<Path> loginJars)
      throws ConnectionException {
    return new KafkaConnection(
        Admin.create(Map.of("bootstrap.servers", bootstrapServers, "retries", 4)));
  }

  public Admin admin() {
    return admin;
  }

  public String clusterId() {
    return clusterId;
  }

  /** Says why a call has failed, as a clause without secrets. */
  public String explain(Throwable failure) {
    return failure.getClass().getSimpleName();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
