package io.meshspan.cli.kafka.client;

import io.meshspan.sdk.MeshspanSdk;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The process of the demo's producer. Prints {@code READY partitions=6} once the topic exists, then
 * {@code STATUS acknowledged=20} for each second.
 */
public final class ProducerMain {
  private static final double TRACED_PER_SECOND = 5;

  private ProducerMain() {}

  /** Arguments: bootstrap servers, partitions, records a second, OTLP endpoint. */
  public static void main(String[] arguments) throws InterruptedException {
    String servers = arguments[0];
    int rate = Integer.parseInt(arguments[2]);
    int partitions;
    try (OrderTopic topic = OrderTopic.connect(servers)) {
      partitions = topic.growTo(Integer.parseInt(arguments[1]));
    }
    Map<String, String> sampling =
        Map.of(
            "otel.traces.sampler",
            "meshspan_ratio",
            "otel.traces.sampler.arg",
            String.valueOf(Math.min(1, TRACED_PER_SECOND / rate)));
    try (MeshspanSdk sdk =
            MeshspanSdk.builder()
                .serviceName("order-producer")
                .endpoint(arguments[3])
                .settings(sampling)
                .start();
        OrderProducer producer =
            OrderProducer.start(
                servers, partitions, rate, sdk.openTelemetry().getTracer("io.meshspan.demo"))) {
      System.out.println("READY partitions=" + partitions);
      long before = 0;
      while (!System.out.checkError()) { // until the demo has ended
        TimeUnit.SECONDS.sleep(1);
        long now = producer.acknowledged();
        System.out.println("STATUS acknowledged=" + (now - before));
        before = now;
      }
    }
  }
}
