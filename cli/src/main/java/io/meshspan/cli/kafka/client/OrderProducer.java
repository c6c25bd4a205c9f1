package io.meshspan.cli.kafka.client;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Sends records of 100 bytes with {@code acks=all} at a steady rate, to each partition in turn.
 * Each send is a span, as in OpenTelemetry's conventions for Kafka. Thread-safe.
 */
public final class OrderProducer implements AutoCloseable {
  private static final int RECORD_BYTES = 100;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long MIN_SLEEP_NANOS = 2_000_000;

  private final Producer<byte[], byte[]> producer;
  private final int partitions;
  private final int rate;
  private final Tracer tracer;
  private final byte[] value = new byte[RECORD_BYTES];
  private final AtomicLong acknowledged = new AtomicLong();
  private final Thread sender = new Thread(this::sendUntilClosed, "order-producer");

  private OrderProducer(
      Producer<byte[], byte[]> producer, int partitions, int rate, Tracer tracer) {
    this.producer = producer;
    this.partitions = partitions;
    this.rate = rate;
    this.tracer = tracer;
  }

  /**
   * Starts to send.
   *
   * @param rate records a second
   */
  public static OrderProducer start(
      String bootstrapServers, int partitions, int rate, Tracer tracer) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", bootstrapServers, "acks", "all", "client.id", "order-producer");
    OrderProducer orders =
        new OrderProducer(
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()),
            partitions,
            rate,
            tracer);
    orders.sender.setDaemon(true);
    orders.sender.start();
    return orders;
  }

  /** The number of records that Kafka has committed. */
  public long acknowledged() {
    return acknowledged.get();
  }

  private void sendUntilClosed() {
    long start = System.nanoTime();
    long sent = 0;
    try {
      while (true) {
        long due = (long) ((double) (System.nanoTime() - start) / NANOS_PER_SECOND * rate);
        // After a stall, catches up with one second at most.
        for (sent = Math.max(sent, due - rate); sent < due; sent++) {
          send((int) (sent % partitions));
        }
        TimeUnit.NANOSECONDS.sleep(Math.max(MIN_SLEEP_NANOS, NANOS_PER_SECOND / rate));
      }
    } catch (InterruptedException | InterruptException e) {
      // closed
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the result
  private void send(int partition) {
    Span span =
        tracer.spanBuilder("send " + OrderTopic.NAME).setSpanKind(SpanKind.PRODUCER).startSpan();
    producer.send(
        new ProducerRecord<>(OrderTopic.NAME, partition, null, value),
        (result, error) -> {
          if (error == null) {
            acknowledged.incrementAndGet();
          }
          if (span.isRecording()) {
            describe(span, partition, result, error);
          }
          span.end();
        });
  }

  private static void describe(Span span, int partition, RecordMetadata result, Exception error) {
    span.setAttribute("messaging.system.name", "kafka")
        .setAttribute("messaging.operation.name", "send")
        .setAttribute("messaging.operation.type", "send")
        .setAttribute("messaging.destination.name", OrderTopic.NAME)
        .setAttribute("messaging.destination.partition.id", String.valueOf(partition));
    if (error != null) {
      span.setAttribute("error.type", error.getClass().getName())
          .setStatus(StatusCode.ERROR, String.valueOf(error.getMessage()));
    } else if (result.hasOffset()) {
      span.setAttribute("kafka.offset", result.offset());
    }
  }

  /** Stops at once; records that are still unsent fail. */
  @Override
  public void close() {
    sender.interrupt();
    try {
      sender.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    producer.close(Duration.ZERO);
  }
}
