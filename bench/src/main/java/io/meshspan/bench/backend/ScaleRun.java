package io.meshspan.bench.backend;

import io.meshspan.store.model.Span;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** One start of {@code meshspan up --data} for {@link ScaleBench}, and the times of its answers. */
final class ScaleRun implements AutoCloseable {
  private static final int ROUNDS = 3;

  /** Slower requests are not repeated more than once. */
  private static final double LONG_MILLIS = 3_000;

  /** Tempo's API has the same offset as the page. */
  private static final int PAGE_TO_TEMPO = 3_200 - 16_686;

  final BackendUnderTest.Launch launch;
  private final BackendProcess process;
  private final Map<String, Figure> figures;
  private long peakOwnMemory;

  /**
   * A time in milliseconds, or a size in megabytes.
   *
   * @param note such as that the answer was partial; may be empty
   */
  record Figure(double value, String note) {}

  /** Starts a backend whose figures are added to a map. */
  ScaleRun(MeshspanBackend backend, Path directory, Map<String, Figure> figures)
      throws IOException, InterruptedException {
    this.figures = figures;
    this.launch = backend.launch(Files.createDirectories(directory.resolve("data")));
    this.process = BackendProcess.start(launch, directory.resolve("backend.log"));
  }

  /** Sends batches as fast as they are acknowledged. */
  void send(Iterator<List<Span>> batches) throws IOException, InterruptedException {
    OtlpSender sender = new OtlpSender(launch.otlp().get(BackendUnderTest.Protocol.HTTP));
    double before = process.cpuSeconds();
    while (batches.hasNext()) {
      sender.send(batches.next());
    }
    long refused = sender.finish().path("dropped").longValue();
    figures.put(
        "receiving, processor ms",
        new Figure(
            1e3 * (process.cpuSeconds() - before), refused == 0 ? "" : refused + " spans refused"));
    peakOwnMemory = Math.max(peakOwnMemory, process.ownMemory());
  }

  double cpuSeconds() {
    return process.cpuSeconds();
  }

  void recordStart() {
    figures.put("start", new Figure(1e3 * process.startSeconds(), ""));
  }

  String page(String route) {
    return launch.url() + "/api/meshspan/" + route;
  }

  String tempo(String route) {
    return "http://127.0.0.1:"
        + (URI.create(launch.url()).getPort() + PAGE_TO_TEMPO)
        + "/api/"
        + route;
  }

  /** Records the median of the repetitions, and the time of the first request as a note. */
  void measure(String name, String url) throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    String limit;
    do {
      long before = System.nanoTime();
      HttpResponse<String> response = Http.get(url);
      millis.add((double) (System.nanoTime() - before) / 1e6);
      if (response.statusCode() != 200) {
        throw new IOException(url + " answers " + response.statusCode() + ": " + response.body());
      }
      limit = isPartial(response.body()) ? ", partial" : "";
    } while (millis.size() <= (millis.get(0) > LONG_MILLIS ? 1 : ROUNDS));
    List<Double> later = millis.stream().skip(1).sorted().toList();
    figures.put(
        name,
        new Figure(
            later.get(later.size() / 2),
            String.format(Locale.ROOT, "first %,.0f%s", millis.get(0), limit)));
    peakOwnMemory = Math.max(peakOwnMemory, process.ownMemory());
  }

  /** How the page's, Tempo's and Jaeger's routes say so. */
  static boolean isPartial(String body) {
    return body.contains("\"partial\":true")
        || (body.contains("\"totalJobs\"") && !body.contains("\"completedJobs\""))
        || body.contains("\"errors\":[{");
  }

  @Override
  public void close() {
    figures.put("memory without mapped files, MB", new Figure((double) peakOwnMemory / 1e6, ""));
    process.close();
  }
}
