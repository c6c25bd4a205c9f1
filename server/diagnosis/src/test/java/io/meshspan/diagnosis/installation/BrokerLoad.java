package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;

import io.meshspan.store.model.Span;
import java.util.Random;
import java.util.function.Consumer;

/** What uneven, healthy traffic makes brokers report of their disks, JVMs and clients. */
final class BrokerLoad {
  static final int NIGHTLY_JOB = 2 * HOUR;
  static final int MISTYPED_PASSWORD = 9 * HOUR + 1_800;
  static final int PEAK = 14 * HOUR;

  private static final long DISK = 2_000_000_000_000L;
  private static final double MAX_BYTES_PER_SECOND = 40e6;
  private static final int RETENTION_CHECK = 300;

  private final Random random = new Random(1);

  /** Call it every five seconds for each broker. */
  void report(KafkaServer broker, int second, Consumer<Span> spans) {
    double weight = 1.0 / (1 + broker.id % 5);
    double load = weight * (0.6 + 0.4 * Math.cos(2 * Math.PI * (second - PEAK) / DAY));
    int sinceDeletion = (second + 37 * broker.id) % RETENTION_CHECK;
    double used =
        DISK * (0.3 + 0.45 * weight + 0.1 * load) + load * MAX_BYTES_PER_SECOND * sinceDeletion;
    spans.accept(
        broker.event(
            "mesh.disk_status",
            "mesh.disk.directory",
            "/var/lib/kafka/data",
            "mesh.disk.size",
            DISK,
            "mesh.disk.free",
            DISK - (long) used));
    reportBriefDelays(broker, load, spans);
    reportClients(broker, second % DAY, spans);
  }

  private void reportBriefDelays(KafkaServer broker, double load, Consumer<Span> spans) {
    if (random.nextDouble() < load / 20) {
      spans.accept(slowIo(broker, "flush", random.nextDouble(0.1, 6)));
    }
    if (random.nextDouble() < load / 100) {
      spans.accept(slowIo(broker, "append", random.nextDouble(0.1, 0.6)));
    }
    if (random.nextDouble() < load / 200) {
      double length = random.nextDouble(0.2, 1);
      spans.accept(broker.operation("mesh.node_pause", length, "mesh.pause.gc_time", length));
    }
  }

  private static void reportClients(KafkaServer broker, int time, Consumer<Span> spans) {
    // The job reads old segments. It fetches at its quota for 30 s, and then processes the records.
    if (broker.id % 4 == 1 && isWithin(time, NIGHTLY_JOB, HOUR) && time % 60 < 30) {
      spans.accept(
          broker.operation(
              "mesh.client_throttle",
              5,
              "mesh.client.id",
              "rdkafka",
              "mesh.client.user",
              "export",
              "mesh.throttle.quota",
              "read",
              "mesh.throttle.time",
              4.0,
              "mesh.throttle.delay",
              0.8));
      if (time % 60 < 5) {
        spans.accept(slowIo(broker, "read", 1.3));
      }
    }
    if (broker.id <= 3 && isWithin(time, MISTYPED_PASSWORD, 60)) {
      spans.accept(
          broker.operation(
              "mesh.login_failure",
              5,
              "mesh.login.failures",
              4,
              "mesh.client.id",
              "adminclient-1",
              "mesh.client.user",
              "admin",
              "mesh.client.address",
              "10.0.8.15"));
    }
    // A scanner tries a default password on all brokers.
    if (isWithin(time, 4 * HOUR + broker.id, 5)) {
      spans.accept(
          broker.event(
              "mesh.login_failure", "mesh.login.failures", 1, "mesh.client.address", "10.0.9.9"));
    }
    if (broker.id % 5 == 0 && isWithin(time, PEAK, 10)) {
      spans.accept(
          broker.operation(
              "mesh.request_backlog", 4.5, "mesh.backlog.requests", 60, "mesh.backlog.wait", 0.2));
    }
    if (broker.id == 2 && isWithin(time, PEAK, 5)) {
      spans.accept(
          broker.event(
              "replication.oversized_batch",
              "mesh.client.id",
              "producer-1",
              "messaging.destination.name",
              "logs",
              "replication.batch.size",
              1_200_000,
              "replication.batch.limit",
              1_048_588));
    }
  }

  static Span slowIo(KafkaServer broker, String operation, double seconds) {
    return broker.operation(
        "replication.slow_io", seconds, "replication.disk.operation", operation);
  }

  private static boolean isWithin(int time, int from, int length) {
    return time >= from && time < from + length;
  }
}
