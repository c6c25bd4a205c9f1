package io.meshspan.bench;

import io.meshspan.bench.agent.EvidenceBench;
import io.meshspan.bench.agent.FootprintBench;
import io.meshspan.bench.agent.HaltBench;
import io.meshspan.bench.backend.BackendBench;
import io.meshspan.bench.backend.DiskBench;
import io.meshspan.bench.backend.InterfaceBench;
import io.meshspan.bench.backend.ScaleBench;
import io.meshspan.bench.backend.SizingBench;
import io.meshspan.bench.backend.StartBench;
import io.meshspan.bench.cassandra.CassandraBench;
import io.meshspan.bench.changes.ChangePrompts;
import io.meshspan.bench.faults.FaultBench;
import io.meshspan.bench.history.HistoryBench;
import io.meshspan.bench.kafka.KafkaBench;
import io.meshspan.bench.requests.PetClinicBench;
import io.meshspan.bench.requests.RequestBench;
import io.meshspan.bench.spans.SlowSpanBench;
import io.meshspan.bench.spans.SpanBench;
import io.meshspan.bench.store.DayOfSpans;
import io.meshspan.bench.store.StoreBench;
import io.meshspan.bench.watch.WatchCostBench;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs the benchmark that {@code bench/run} names, and prints its results. */
@Command(
    name = "bench/run",
    subcommands = {
      BackendBench.class,
      CassandraBench.class,
      ChangePrompts.class,
      DayOfSpans.class,
      DiskBench.class,
      EvidenceBench.class,
      FaultBench.class,
      FootprintBench.class,
      HaltBench.class,
      HistoryBench.class,
      InterfaceBench.class,
      KafkaBench.class,
      PetClinicBench.class,
      RequestBench.class,
      ScaleBench.class,
      SizingBench.class,
      SlowSpanBench.class,
      SpanBench.class,
      StartBench.class,
      StoreBench.class,
      WatchCostBench.class
    })
public final class Bench {
  private Bench() {}

  public static void main(String[] arguments) {
    System.exit(command().execute(arguments));
  }

  static CommandLine command() {
    return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true);
  }
}
