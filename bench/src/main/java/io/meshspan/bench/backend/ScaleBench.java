package io.meshspan.bench.backend;

import static io.meshspan.bench.backend.BenchQuery.encoded;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.bench.backend.ScaleRun.Figure;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Compares a backend's answers and memory at a usual size of its data and at ten times that, or
 * with those of another build.
 */
@Command(name = "scale")
public final class ScaleBench implements Callable<Integer> {
  @Option(names = "--only", split = ",", defaultValue = "trace,services,contracts,store")
  private List<Subject> subjects;

  /** Where the large stores stay for further runs. Queries cover the last day. */
  @Option(names = "--keep")
  private Path kept;

  @Option(names = "--spans")
  private int storedSpans = Subject.STORE.usual;

  @Option(names = "--baseline")
  private Path baseline;

  @Spec private CommandSpec spec;

  /** What grows, and its usual number. */
  enum Subject {
    TRACE(10_000, "spans in a trace"),
    SERVICES(100, "services with 200 operations each"),
    CONTRACTS(200, "contracts"),
    STORE(10_000_000, "spans in the store");

    private final int usual;
    private final String unit;

    Subject(int usual, String unit) {
      this.usual = usual;
      this.unit = unit;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    MeshspanBackend own = new MeshspanBackend("sync", "Meshspan");
    MeshspanBackend other =
        baseline == null ? own : MeshspanBackend.baseline("sync", baseline, spec.commandLine());
    for (Subject subject : subjects) {
      int size = subject == Subject.STORE ? storedSpans : subject.usual;
      int ownSize = baseline == null ? 10 * size : size;
      Map<String, Figure> first = measure(other, subject, size);
      Map<String, Figure> second = measure(own, subject, ownSize);
      System.out.printf(
          Locale.ROOT,
          "%n| %s; ms | %s, %,d | %s, %,d | ratio |%n|---|---|---|---|%n",
          subject.unit,
          other.name(),
          size,
          own.name(),
          ownSize);
      first.forEach(
          (what, figure) ->
              System.out.printf(
                  Locale.ROOT,
                  "| %s | %s | %s | %.1fx |%n",
                  what,
                  text(figure),
                  text(second.get(what)),
                  second.get(what).value() / figure.value()));
    }
    return 0;
  }

  private static String text(Figure figure) {
    String value = String.format(Locale.ROOT, "%,.0f", figure.value());
    return figure.note().isEmpty() ? value : value + " (" + figure.note() + ")";
  }

  private Map<String, Figure> measure(MeshspanBackend backend, Subject subject, int size)
      throws IOException, InterruptedException {
    Map<String, Figure> figures = new LinkedHashMap<>();
    try (TemporaryDirectory temporary =
        TemporaryDirectory.create(Path.of(System.getProperty("java.io.tmpdir")))) {
      Path directory =
          subject == Subject.STORE && kept != null
              ? kept.resolve(backend.name() + "-" + size)
              : temporary.path();
      if (subject == Subject.STORE) {
        fill(backend, directory, size);
      }
      try (ScaleRun run = new ScaleRun(backend, directory, figures)) {
        switch (subject) {
          case TRACE -> trace(run, size);
          case SERVICES -> services(run, size);
          case CONTRACTS -> contracts(run, size);
          case STORE -> store(run);
        }
      }
    }
    return figures;
  }

  private static void trace(ScaleRun run, int spans) throws IOException, InterruptedException {
    run.send(ScaleSpans.largeTrace(spans));
    String id = ScaleSpans.LARGE_TRACE.hex();
    run.measure("the page's route", run.page("traces/" + id + "?compact=true"));
    run.measure("Jaeger's route", run.launch.url() + "/api/traces/" + id);
    run.measure("Tempo's route", run.tempo("v2/traces/" + id));
    run.measure("export", run.page("export"));
    run.measure("a search that finds it", run.page("search"));
    run.measure("compared with itself", run.page("compare?first=" + id + "&second=" + id));
  }

  private static void services(ScaleRun run, int services)
      throws IOException, InterruptedException {
    run.send(ScaleSpans.services(services));
    run.measure("all services and operations", run.page("services"));
    run.measure("the operations of one", run.launch.url() + "/api/services/service-1/operations");
    run.measure("a search by service", run.page("search?limit=20&service=service-1"));
    run.measure("nodes", run.page("nodes"));
    run.measure("rates by service", run.page("rates?by=service"));
    run.measure("spans by family", run.page("families"));
    run.measure("map of services", run.page("service-map"));
    run.measure("one service", run.page("service?name=service-1"));
    run.measure("calls between processes", run.page("calls"));
  }

  private static void contracts(ScaleRun run, int contracts)
      throws IOException, InterruptedException {
    run.send(ScaleSpans.contracts(contracts));
    String calls = "sums?name=contract.call&by=contract.function&by=contract.call.outcome";
    run.measure("calls by function", run.page(calls + "&steps=90"));
    run.measure(
        "gas by contract",
        run.page(calls + "&by=contract.address&value=contract.gas.used&steps=1"));
  }

  /** Repeats the load, which drops spans if the machine is too slow for its rate. */
  private static void fill(MeshspanBackend backend, Path directory, int spans)
      throws IOException, InterruptedException {
    try (ScaleRun run = new ScaleRun(backend, directory, new HashMap<>())) {
      for (long stored = run.launch.received().read();
          stored < spans;
          stored = run.launch.received().read()) {
        System.out.printf(Locale.ROOT, "Sending %,d spans, 50,000 a second%n", spans - stored);
        double cpuBefore = run.cpuSeconds();
        var report =
            MeshLoad.run(
                run.launch,
                BackendUnderTest.Protocol.HTTP,
                directory,
                "--rate=50000",
                "--for=24h",
                "--spans=" + (spans - stored));
        if (report.path("exported").longValue() == 0) {
          throw new IOException("the backend accepts no spans: " + report);
        }
        System.out.printf(
            Locale.ROOT,
            "The sender dropped %,d; %,.0f spans per CPU second%n",
            report.path("dropped").longValue(),
            report.path("exported").doubleValue() / (run.cpuSeconds() - cpuBefore));
      }
    }
  }

  /** Each query covers the whole store. */
  private static void store(ScaleRun run) throws IOException, InterruptedException {
    run.recordStart();
    long end = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    long length = TimeUnit.DAYS.toNanos(1);
    String time = "&start=" + (end - length) + "&end=" + end;
    String seconds =
        "&start="
            + TimeUnit.NANOSECONDS.toSeconds(end - length)
            + "&end="
            + TimeUnit.NANOSECONDS.toSeconds(end);
    String newest = run.page("search?limit=20" + time);
    run.measure("the newest traces", newest);
    String id =
        new ObjectMapper().readTree(Http.get(newest).body()).at("/traces/0/traceId").asText();
    run.measure("a trace, with the links to it", run.page("traces/" + id));
    run.measure(
        "a search by a rare value",
        run.page("search?limit=20&q=" + encoded(Workload.MESH.rare.traceQl()) + time));
    run.measure(
        "a value that does not occur",
        run.page("search?q=" + encoded("{span.mesh.message.id=\"m-none\"}") + time));
    run.measure("rates by service", run.page("rates?by=service" + time));
    run.measure("map of services", run.page("service-map?" + time));
    run.measure("one service", run.page("service?name=node-1" + time));
    run.measure("calls between processes", run.page("calls?" + time));
    run.measure(
        "A >> B that finds nothing",
        run.tempo(
            "search?q="
                + encoded("{name=\"raft.log_replicate\"} >> {name=\"crdt.merge\"}")
                + seconds));
    run.measure(
        "a quantile by an attribute",
        run.tempo(
            "metrics/query_range?step=60s&q="
                + encoded("{} | quantile_over_time(duration, 0.99) by (span.mesh.message.type)")
                + seconds));
    run.measure("the overview's nodes", run.page("nodes?" + time));
    run.measure("an export of 20,000 traces", run.page("export?limit=20000" + time));
  }
}
