package io.meshspan.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.maven.PinnedJars;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;

/** Prometheus' jmx_exporter on one broker, and a scraper for it. */
final class JmxExporter implements AutoCloseable {
  static final PinnedJars JARS = new PinnedJars(JmxExporter.class, "jmx_exporter", "1.0.1");
  static final int BROKER = 4;

  private static final String RULES = "jmx-rules.yaml";
  private static final int INTERVAL_MILLIS = 15_000;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger badScrapes = new AtomicInteger();
  private volatile long series;

  /** Starts to scrape a running broker. */
  JmxExporter(Cluster cluster) {
    URI url = URI.create("http://" + address(cluster) + "/metrics");
    var unused = timer.scheduleAtFixedRate(() -> scrape(url), 0, INTERVAL_MILLIS, MILLISECONDS);
  }

  /** Writes the rules into the broker's folder, and returns the exporter's JVM option. */
  static String option(Path jar, Cluster cluster) throws IOException {
    Path file = Files.createDirectories(cluster.dataOf(BROKER)).resolveSibling(RULES);
    try (InputStream rules = JmxExporter.class.getResourceAsStream(RULES)) {
      Files.copy(rules, file);
    }
    return "-javaagent:" + jar + "=" + address(cluster) + ":" + file;
  }

  private static String address(Cluster cluster) {
    return Ports.HOST + ":" + cluster.port("metrics", BROKER);
  }

  private void scrape(URI url) {
    long start = System.currentTimeMillis();
    try {
      URLConnection connection = url.toURL().openConnection();
      connection.setReadTimeout(4 * INTERVAL_MILLIS);
      connection.setRequestProperty("Accept-Encoding", "gzip"); // as Prometheus does
      try (InputStream body = new GZIPInputStream(connection.getInputStream())) {
        String text = new String(body.readAllBytes(), UTF_8);
        series = text.lines().filter(line -> line.startsWith("kafka_")).count();
      }
    } catch (IOException e) {
      System.err.println("cannot scrape " + url + ": " + e);
      series = 0;
    }
    if (series == 0 || System.currentTimeMillis() - start > INTERVAL_MILLIS) {
      badScrapes.incrementAndGet();
    }
  }

  /** Kafka's series in the last scrape. */
  long series() {
    return series;
  }

  /** How many scrapes have failed, or have taken longer than their interval. */
  int badScrapes() {
    return badScrapes.get();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
