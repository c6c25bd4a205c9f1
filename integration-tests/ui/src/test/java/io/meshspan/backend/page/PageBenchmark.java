package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.DataDirectory;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** {@code bench/run page}: times of views in Chromium, and of the requests that they send. */
@EnabledIfSystemProperty(named = "page.data", matches = ".+")
final class PageBenchmark {
  private static final int OPENINGS = 5;
  private static final int REQUESTS = 20;
  private static final List<String> VIEWS =
      List.of(
          "raft",
          "mesh",
          "mape_k",
          "crdt",
          "ledger",
          "contract",
          "dao",
          "spiffe",
          "fl",
          "ml",
          "ebpf");
  private static final String SCROLL =
      """
      const [box, done] = arguments;
      const frames = [];
      const step = time => {
        frames.push(time);
        (box ?? window).scrollBy(0, 400);
        if (frames.length <= 120) requestAnimationFrame(step);
        else done(frames.slice(1).map((each, i) => each - frames[i]).sort((a, b) => a - b)[113]);
      };
      requestAnimationFrame(step);
      """;

  private final List<String> lines = new ArrayList<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  @Timeout(1_800)
  void measure() throws Exception {
    try (Chromium chromium = Chromium.start(1280, 800)) {
      chromium.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(3));
      largeTrace(chromium);
      day(chromium);
    }
    Files.write(Path.of("target", "page.txt"), lines);
  }

  @Test
  @Timeout(600)
  void distantLink(@TempDir Path data, @TempDir Path keys) throws Exception {
    String path = "/incident/" + StoredFindings.SLOW_DISK;
    lines.add("An incident with 100 ms round trips: its root cause, its chart");
    try (Chromium chromium = Chromium.start(1280, 800)) {
      chromium.delays(100);
      try (PageUnderTest page = StoredFindings.open(data)) {
        incident("first visit, HTTP/1.1", chromium, page.url(path), chromium::clearCache);
        incident("second visit, HTTP/1.1", chromium, page.url(path), () -> {});
      }
      // Browsers use HTTP/2 only with TLS. They cache nothing from an untrusted certificate.
      Access tls =
          new Access(
              Access.loopback(),
              Optional.empty(),
              Optional.of(Certificates.make(keys, "page", "EC").files()),
              Set.of(),
              Access.Unprotected.REFUSED);
      chromium
          .driver()
          .executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
      try (Backend backend =
          Backend.start(BackendConfig.onFreePorts().withData(data).withAccess(tls))) {
        String url = "https://localhost:" + backend.queryPort() + path;
        incident("first visit, HTTP/2", chromium, url, chromium::clearCache);
      }
    }
    Files.write(Path.of("target", "distant.txt"), lines);
  }

  private void incident(String visit, Chromium chromium, String url, Runnable before) {
    report(
        visit,
        opening(chromium, url, "all(document, 'incident-timeline').length > 0", before),
        opening(chromium, url, "all(document, 'mark-chart').length > 0", before));
  }

  private void report(String what, double... millis) {
    lines.add(
        String.format(Locale.ROOT, "%-64s", what)
            + Arrays.stream(millis)
                .mapToObj(each -> String.format(Locale.ROOT, "%6.0f", each))
                .collect(Collectors.joining())
            + " ms");
  }

  private static double opening(Chromium chromium, String url, String condition) {
    return opening(chromium, url, condition, () -> {});
  }

  /** The median time from the navigation to the frame after a condition has become true. */
  private static double opening(Chromium chromium, String url, String condition, Runnable before) {
    Person person = new Person(path -> path, chromium);
    return IntStream.range(0, OPENINGS)
        .mapToDouble(
            any -> {
              person.opens("about:blank");
              before.run();
              person.opens(url);
              return ((Number)
                      person.ask(
                          "new Promise(done => { const look = () => requestAnimationFrame(("
                              + condition
                              + ") ? () => done(performance.now()) : () => setTimeout(look, 20)); look(); })"))
                  .doubleValue();
            })
        .sorted()
        .toArray()[OPENINGS / 2];
  }

  private void largeTrace(Chromium chromium) throws IOException {
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      page.sends(MeshTraces.huge(System.currentTimeMillis()));
      String path = "/trace/" + MeshTraces.HUGE;
      report(
          "a trace of 50,000 spans opens",
          opening(chromium, page.url(path), "all(document, 'trace-waterfall')[0]?.painted > 0"));
      report(
          "a frame while it scrolls, p95",
          scrolling(chromium, new Person(page::url, chromium).ask("all(document, '.scroll')[0]")));
      String jaeger = System.getProperty("page.jaeger", "");
      if (!jaeger.isEmpty()) {
        HttpServer proxy = jaegerUi(jaeger, page);
        try {
          report(
              "the same trace opens in Jaeger's UI",
              opening(
                  chromium,
                  "http://127.0.0.1:" + proxy.getAddress().getPort() + path,
                  "document.querySelector('.span-row')"));
          report("a frame while it scrolls, p95", scrolling(chromium, null));
        } finally {
          proxy.stop(0);
        }
      }
    }
  }

  private static double scrolling(Chromium chromium, Object box) {
    return ((Number) chromium.driver().executeAsyncScript(SCROLL, new Object[] {box}))
        .doubleValue();
  }

  /** Serves Jaeger's UI with the traces of our backend. */
  private HttpServer jaegerUi(String jaeger, PageUnderTest page) throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().toString();
          HttpResponse<byte[]> response =
              get(path.startsWith("/api/") ? page.url(path) : jaeger + path);
          response
              .headers()
              .firstValue("Content-Type")
              .ifPresent(type -> exchange.getResponseHeaders().set("Content-Type", type));
          exchange.sendResponseHeaders(response.statusCode(), response.body().length);
          exchange.getResponseBody().write(response.body());
          exchange.close();
        });
    proxy.start();
    return proxy;
  }

  private HttpResponse<byte[]> get(String url) {
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create(url)).build(),
            HttpResponse.BodyHandlers.ofByteArray())
        .join();
  }

  private void day(Chromium chromium) {
    DataDirectory data =
        DataDirectory.at(Path.of(System.getProperty("page.data")))
            .withRetention(Duration.ofDays(36_500), Long.MAX_VALUE);
    try (PageUnderTest page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data))) {
      JsonNode status = new Client(page.backend()).json("/api/meshspan/status");
      long start = status.path("oldestUnixNano").asLong();
      String range = "?from=" + start + "&to=" + (start + Duration.ofDays(1).toNanos());
      lines.add("A day of " + status.path("spansHeld") + " spans");
      Set<String> requests = new TreeSet<>();
      for (String path :
          Stream.concat(Stream.of("/"), VIEWS.stream().map("/protocols/"::concat)).toList()) {
        report(
            path + " opens",
            opening(
                chromium,
                page.url(path + range),
                "all(document, 'section.panel').length > 1 && !all(document, '[role=status]').some(each => each.textContent.includes('Loading'))"));
        ((List<?>)
                new Person(page::url, chromium)
                    .ask("performance.getEntriesByType('resource').map(entry => entry.name)"))
            .forEach(url -> requests.add(url.toString()));
      }
      lines.add("Their requests, one at a time: p50, p99");
      Map<String, List<Double>> times = new TreeMap<>();
      for (String url :
          requests.stream()
              .filter(each -> each.matches(".*/api/meshspan/(sums|spans|rates|nodes|search)\\?.*"))
              .toList()) {
        for (int i = 0; i < REQUESTS; i++) {
          long before = System.nanoTime();
          assertThat(get(url).statusCode()).as(url).isEqualTo(200);
          times
              .computeIfAbsent(URI.create(url).getPath(), any -> new ArrayList<>())
              .add((double) (System.nanoTime() - before) / 1e6);
        }
      }
      times.values().forEach(Collections::sort);
      times.forEach(
          (path, sorted) ->
              report(
                  path + ", " + sorted.size() + " times",
                  sorted.get(sorted.size() / 2),
                  sorted.get((int) Math.ceil(0.99 * sorted.size()) - 1)));
    }
  }
}
