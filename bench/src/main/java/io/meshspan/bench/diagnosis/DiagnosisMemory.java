package io.meshspan.bench.diagnosis;

import io.meshspan.bench.spans.Heap;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The heap that the diagnosis holds for many services, on a simulated clock. */
@Command(name = "diagnosis-memory")
public final class DiagnosisMemory implements Callable<Integer> {
  private static final int SPANS_A_SECOND = 3_000;
  private static final int MINUTES = 20;
  private static final long START = TimeUnit.SECONDS.toNanos(1_790_000_000);

  @Option(names = "--services", defaultValue = "1000")
  private int services;

  DiagnosisMemory() {}

  @Override
  public Integer call() {
    ServiceTraffic traffic = new ServiceTraffic(services, SPANS_A_SECOND, START);
    long before = Heap.usedBytes();
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    long now = START;
    for (int second = 1; second <= 60 * MINUTES; second++) {
      now = START + TimeUnit.SECONDS.toNanos(second);
      for (List<Span> batch : traffic.nextSecond()) {
        diagnosis.observe(batch, now);
      }
      var unused = diagnosis.evaluate(now);
      unused = diagnosis.evaluate(now + Diagnosis.INTERVAL.toNanos());
      if (second % 300 == 0) {
        System.out.printf(
            Locale.ROOT,
            "%,d services with %,d operations, after %d min: %.0f MB%n",
            services,
            services * ServiceTraffic.OPERATIONS_OF_A_SERVICE,
            second / 60,
            (Heap.usedBytes() - before) / 1e6);
      }
    }
    System.out.printf("findings: %d%n", diagnosis.findings().size());
    diagnosis.coverage(now).blindSpots().forEach(each -> System.out.println(each.sentence()));
    return 0;
  }
}
