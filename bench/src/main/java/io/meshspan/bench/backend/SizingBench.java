package io.meshspan.bench.backend;

import static io.meshspan.bench.cost.Rounds.format;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.bench.Arguments;
import io.meshspan.bench.Figures;
import io.meshspan.bench.process.ResponseTimes;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.diagnosis.installation.LargeInstallation;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures what a backend needs for the simulated large installation, with a day of its spans. */
@Command(name = "sizing")
public final class SizingBench implements Callable<Integer> {
  private static final Duration DAY = Duration.ofDays(1);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  @Spec private CommandSpec spec;

  @Option(names = "--fill", defaultValue = "24h", converter = DurationConverter.class)
  private Duration fill;

  @Option(names = "--warm-up", defaultValue = "5m", converter = DurationConverter.class)
  private Duration warmUp;

  @Option(names = "--for", defaultValue = "3m", converter = DurationConverter.class)
  private Duration runTime;

  @Option(names = "--keep", paramLabel = "DIR")
  private Optional<Path> kept;

  @Option(names = "--baseline", paramLabel = "SCRIPT")
  private Optional<Path> baseline;

  private BackendProcess process;
  private Figures figures;
  private LargeInstallation installation;
  private long sentUntil; // nanoseconds since 1970

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.require(
        spec,
        fill.toMinutes() >= 15 && fill.compareTo(DAY) <= 0,
        "--fill: must be from 15m to 24h");
    var backends = new ArrayList<>(List.of(MeshspanBackend.STANDARD));
    baseline.ifPresent(each -> backends.add(MeshspanBackend.baseline(each, spec)));
    List<Figures> results = new ArrayList<>();
    try (var work = TemporaryDirectory.create()) {
      InstallationDay day = InstallationDay.in(kept.orElse(work.path()), fill);
      double megabytes = DiskUsage.of(backends.get(0), day.data()).kept() / 1e6;
      System.out.println(
          format("disk: %,.0f MB for %.2f hours", megabytes, fill.toMinutes() / 60.0));
      for (MeshspanBackend backend : backends) {
        Path directory = Files.createDirectory(work.path().resolve(backend.name()));
        day.copyTo(BackendProcess.dataOf(directory));
        figures = new Figures(backend.name());
        results.add(figures);
        try (BackendProcess started = new BackendProcess(backend, directory)) {
          process = started;
          System.out.println(backend.name() + " runs at " + process.launch.jaegerUrl());
          measure(day.range());
        }
      }
    }
    System.out.printf("%n%s", Figures.table(results));
    return 0;
  }

  private void measure(TimeRange stored) throws IOException, InterruptedException {
    figures.put("spans at the start", (double) process.spans());
    long start = now();
    sentUntil = start;
    installation = new LargeInstallation(InstallationDay.END, start);
    send("warm-up", second -> second < warmUp.toSeconds());
    send("warm", second -> second < runTime.toSeconds());
    CompletableFuture<Void> views = CompletableFuture.runAsync(() -> timeViews(stored, start));
    send("during the views", second -> !views.isDone());
    views.join();
  }

  /** The overview of the filled range runs first, on cold code and files. */
  private void timeViews(TimeRange stored, long start) {
    long end = stored.endEpochNanos();
    TimeRange hour = new TimeRange(Math.max(stored.startEpochNanos(), end - 3_600 * SECOND), end);
    TimeRange quarter = new TimeRange(end - 900 * SECOND, end);
    Supplier<TimeRange> present = () -> new TimeRange(start, now());
    time(PageView::overview, "overview, the filled range", "2,000 at first", () -> stored);
    time(PageView::slowestTraces, "slowest traces, its last hour", "500", () -> hour);
    time(PageView::slowestTraces, "slowest traces, the filled range", "3,000", () -> stored);
    time(PageView::overview, "overview, its last 15 minutes", "300", () -> quarter);
    time(PageView::consumers, "Consumers, its last 15 minutes", "300", () -> quarter);
    time(PageView::changes, "Changes, its last 15 minutes", "1,000", () -> quarter);
    time(PageView::consumers, "Consumers, the filled range", "none", () -> stored);
    time(PageView::overview, "overview, from the start until now", "300", present);
    time(PageView::consumers, "Consumers, from the start until now", "300", present);
    time(
        PageView::serviceMap,
        "the overview's services, the last 15 minutes",
        "none",
        () -> quarter);
    time(PageView::serviceMap, "the overview's services, the filled range", "none", () -> stored);
  }

  private void time(
      Function<TimeRange, List<ResponseTimes.Part>> view,
      String title,
      String target,
      Supplier<TimeRange> range) {
    ResponseTimes.of(process.api(), () -> view.apply(range.get()))
        .addTo(figures, title + " (target: " + target + ")");
  }

  /** Sends in real time, a request for each process and second, and notes what that costs. */
  private void send(String phase, IntPredicate isRunning) throws IOException, InterruptedException {
    OtlpSender sender = new OtlpSender(process.otlpHttp());
    double cpuBefore = process.cpuSeconds();
    long start = now();
    for (int second = 0; isRunning.test(second); second++) {
      var batches = installation.nextSecond().stream().collect(groupingBy(Span::resource)).values();
      sentUntil += SECOND;
      long due = sentUntil;
      for (List<Span> batch : batches) {
        TimeUnit.NANOSECONDS.sleep(due - now());
        sender.send(batch);
        due += SECOND / batches.size();
      }
    }
    JsonNode sent = sender.finish();
    double seconds = (now() - start) / 1e9;
    double requests = sent.at("/batchAnswerNanos/count").doubleValue();
    figures.put(phase + ": spans a second", sent.path("exported").doubleValue() / seconds);
    figures.put(phase + ": requests a second", requests / seconds);
    figures.put(phase + ": spans refused", sent.path("dropped").doubleValue());
    figures.put(phase + ": % of a core", 100 * (process.cpuSeconds() - cpuBefore) / seconds);
    figures.put(phase + ": peak resident MB so far", process.peakMegabytes());
    figures.put(phase + ": MB at the end, without mapped files", process.ownMegabytes());
  }

  private static long now() {
    return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  }
}
