package io.meshspan.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.ContextStorageProvider;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Starts one of two SDKs in a process of its own, and prints how its context behaves. */
@SuppressWarnings({"MustBeClosedChecker", "try"}) // scopes are misused on purpose
public final class ContextApplication {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  private ContextApplication() {}

  /** Like that of Vert.x on a thread of the application, it uses the default storage. */
  public static final class FrameworkStorage implements ContextStorageProvider {
    @Override
    public ContextStorage get() {
      return new Printing("", ContextStorage.defaultStorage());
    }
  }

  private record Printing(String line, ContextStorage storage) implements ContextStorage {
    @Override
    public Scope attach(Context context) {
      if (Thread.currentThread().getName().equals("main")) {
        System.out.print(line);
      }
      return storage.attach(context);
    }

    @Override
    public Context current() {
      return storage.current();
    }
  }

  /** The arguments are the SDK and the scenario. */
  public static void main(String[] arguments) throws Exception {
    OpenTelemetry sdk =
        arguments[0].equals("meshspan")
            ? MeshspanSdk.builder().atExit(MeshspanSdk.AtExit.NOTHING).start().openTelemetry()
            : AutoConfiguredOpenTelemetrySdk.builder()
                .disableShutdownHook()
                .build()
                .getOpenTelemetrySdk();
    switch (arguments[1]) {
      case "wrapper" -> wrap(sdk);
      case "strict" -> leak(sdk);
      default -> flood(sdk);
    }
    System.exit(0);
  }

  private static Span start(OpenTelemetry sdk) {
    return sdk.getTracer("test").spanBuilder("request").startSpan();
  }

  private static void wrap(OpenTelemetry sdk) {
    ContextStorage.addWrapper(storage -> new Printing("wrapper called\n", storage));
    Span span = start(sdk);
    try (Scope scope = span.makeCurrent()) {
      System.out.println("current inside: " + Span.current().equals(span));
    }
    System.out.println("current after: " + Span.current().equals(span));
  }

  private static void leak(OpenTelemetry sdk) throws Exception {
    try (Scope scope = start(sdk).makeCurrent()) {
      if (ContextStorage.get() instanceof AutoCloseable strict) {
        strict.close();
      }
    } catch (AssertionError e) {
      System.out.println("leak in " + e.getStackTrace()[0].getMethodName());
    }
  }

  /** Opens more slow spans than the sampler watches, and prints what it logs and counts. */
  private static void flood(OpenTelemetry sdk) throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    LOGGER.setFilter(
        line -> !line.getMessage().contains("not sampled") || lines.add(line.getMessage()));
    List<Span> open = Stream.generate(() -> start(sdk)).limit(1_000).toList();
    await().atMost(Duration.ofMinutes(1)).until(() -> !lines.isEmpty());
    System.out.println(lines.get(0));
    String port = System.getProperty("otel.exporter.prometheus.port");
    try (InputStream in =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      Pattern count = Pattern.compile("meshspan_slow_span_sampler_limited_total\\{.*} [1-9]");
      System.out.println("counted: " + count.matcher(new String(in.readAllBytes(), UTF_8)).find());
    }
    open.forEach(Span::end);
  }
}
