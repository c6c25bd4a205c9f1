package io.meshspan.bench.kafka;

import io.meshspan.backend.Backend;
import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.MeasuredCluster;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.RoundOptions;
import io.meshspan.bench.cost.Usage;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Measures the brokers of one round under load, and prints each window when it ends. */
record BrokerMeter(
    MeasuredCluster<?> brokers,
    int traced,
    TopicAdmin topics,
    SteadyProducer producer,
    JmxExporter exporter,
    Backend backend,
    PrintWriter out) {
  private static final int WINDOWS = 5;

  void warmUp(Duration time) throws IOException, InterruptedException, ExecutionException {
    out.println(BrokerWindow.HEADER);
    long start = System.nanoTime();
    long from = 0;
    for (long end : new long[] {60, 120, 300, 600, 1_200, Long.MAX_VALUE}) {
      long to = Math.min(end, time.toSeconds());
      if (from < to) {
        Duration left = Duration.ofSeconds(to).minusNanos(System.nanoTime() - start);
        out.println(window(left).row(from + " to " + to + " s"));
      }
      from = to;
    }
  }

  /** With enough rounds for an interval, each gives one long window. */
  List<BrokerWindow> measure(RoundOptions plan)
      throws IOException, InterruptedException, ExecutionException {
    Duration total = plan.length().multipliedBy(plan.isQuick() ? 1 : WINDOWS);
    int count = plan.isQuick() || plan.rounds() >= LoadReport.MIN_ROUNDS ? 1 : WINDOWS;
    List<BrokerWindow> windows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      windows.add(window(total.dividedBy(count)));
      out.println(windows.get(i).row("warm"));
    }
    out.printf("%njmx_exporter exported %d series of Kafka%n", exporter.series());
    return windows;
  }

  private BrokerWindow window(Duration length)
      throws IOException, InterruptedException, ExecutionException {
    int badScrapes = exporter.badScrapes();
    List<Usage> before = brokers.usage();
    long start = System.nanoTime();
    Flow flow = Flow.measure(backend, producer::acknowledged, length);
    List<Usage> plain = new ArrayList<>(brokers.usageSince(before));
    long end = System.nanoTime();
    Usage withExporter = plain.remove(JmxExporter.BROKER - 1);
    Usage withAgent = plain.remove(traced - 1);
    Round agent = new Round(withAgent, plain, (end - start) / 1e9, flow, topics.isBalanced());
    return new BrokerWindow(agent, withExporter, exporter.badScrapes() == badScrapes);
  }
}
