package io.meshspan.demo.load.mesh;

import io.meshspan.api.runtime.ExitReason;
import io.meshspan.api.runtime.MessageLevel;
import io.meshspan.api.runtime.RuntimeSpans;
import io.meshspan.api.runtime.ShortageScope;
import io.meshspan.api.runtime.ShortageSign;
import io.meshspan.api.runtime.StallActivity;
import io.meshspan.api.runtime.TcpSign;
import java.util.List;

/** Healthy processes that have run for a day. */
final class RuntimeScenarios extends Scenarios {
  private static final double UPTIME_SECONDS = 86_400;

  RuntimeScenarios(ScenarioContext context) {
    super(context);
  }

  /** A node reports routine readings, and a thread that keeps a CPU busy for a few seconds. */
  void status() {
    SimulatedNode node = context.anyNode();
    RuntimeSpans runtime = node.meshspan().runtime();
    runtime.status().uptime(UPTIME_SECONDS).run(span -> context.take(node, 5));
    runtime
        .message("segment-rolled", MessageLevel.INFO)
        .text("Rolled new log segment at offset …")
        .count(1)
        .age(UPTIME_SECONDS)
        .uptime(UPTIME_SECONDS)
        .run(span -> context.take(node, 5));
    runtime
        .threadStall(StallActivity.COMPUTE, 5)
        .threadCount(1)
        .threadName("compactor-1")
        .function("com.example.Journal.compact")
        .run(span -> context.take(node, 5));
    runtime
        .shortage("processors", ShortageSign.WAITING)
        .scope(ShortageScope.HOST)
        .value(0.3)
        .threadName("compactor-1")
        .function("com.example.Journal.compact")
        .run(span -> context.take(node, 5));
    runtime
        .resources()
        .names(List.of("heap", "descriptors"))
        .used(new long[] {random.between(300, 400) * 1_000_000L, random.between(200, 300)})
        .limits(new long[] {1L << 30, 4096})
        .run(span -> context.take(node, 5));
    runtime
        .tcpStall("192.0.2.7:9000", TcpSign.ZERO_WINDOW)
        .connections(1)
        .age(10)
        .run(span -> context.takeExactly(5));
    runtime.busyThread(StallActivity.COMPUTE, 30).run(span -> context.takeExactly(5));
    runtime.openSpan("compact", 10).run(span -> context.takeExactly(5));
    runtime.counter("open sessions", random.between(40, 60)).run(span -> context.take(node, 5));
    runtime
        .settings("server")
        .names(List.of("io.threads"))
        .values(List.of("8"))
        .run(span -> context.take(node, 5));
  }

  /** An operator restarts a node. */
  void restart() {
    SimulatedNode node = context.anyNode();
    RuntimeSpans runtime = node.meshspan().runtime();
    runtime.exit(ExitReason.SIGNAL).uptime(UPTIME_SECONDS).run(span -> context.take(node, 5));
    runtime.status().uptime(0).run(span -> context.take(node, 5));
  }
}
