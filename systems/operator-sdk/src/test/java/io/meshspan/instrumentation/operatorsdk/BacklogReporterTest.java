package io.meshspan.instrumentation.operatorsdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.api.core.ErrorGuard;
import io.meshspan.api.mapek.MapeKSpans;
import io.meshspan.api.mapek.TriggerCause;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BacklogReporterTest {
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1); // overflows, as nanoTime may
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final SdkTracerProvider tracers =
      SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exporter)).build();
  private final MapeKSpans spans =
      Meshspan.of(OpenTelemetrySdk.builder().setTracerProvider(tracers).build()).mapeK().detached();
  private final TracedController sites = new TracedController("sites", 1, spans, clock::get);
  private final TracedController backups = new TracedController("backups", 1, spans, clock::get);
  private final BacklogReporter reporter =
      new BacklogReporter(() -> List.of(sites, backups), new ErrorGuard("test"));

  private static Reconciliation start(TracedController controller, String name) {
    controller.onSubmit(name);
    return controller.start(new Attempt(name, new Revision(name, "", "1", 1, List::of), 3, true));
  }

  private static void fail(Reconciliation reconciliation) {
    reconciliation.fail(new Failure("Timeout", 0, ""));
    reconciliation.end(reconciliation.isLastAttempt());
  }

  /** Lets time pass, and returns one attribute of each report. */
  private List<Object> after(int seconds, String attribute) {
    exporter.reset();
    reporter.report(clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds)));
    return exporter.getFinishedSpanItems().stream()
        .flatMap(span -> span.getAttributes().asMap().entrySet().stream())
        .filter(each -> each.getKey().getKey().equals("mape_k." + attribute))
        .map(Map.Entry::getValue)
        .toList();
  }

  @Test
  void aRunningReconciliationIsReportedEveryFiveSecondsUntilItEnds() {
    Reconciliation hanging = start(sites, "a");

    assertThat(after(4, "backlog.age")).isEmpty();
    assertThat(after(1, "backlog.age")).containsExactly(5.0);
    assertThat(after(1, "backlog.age")).isEmpty();
    assertThat(after(4, "backlog.age")).containsExactly(10.0);
    hanging.end(false);
    assertThat(after(5, "backlog.age")).isEmpty();
  }

  @Test
  void resourcesOfAllControllersStarveOnlyWhileTheQueueStandsStill() {
    start(sites, "a");
    sites.onSubmit("b");
    backups.onSubmit("c");

    assertThat(after(5, "backlog.starved")).containsExactly(2L);
    after(4, "backlog.starved");
    start(backups, "c").end(false);
    assertThat(after(1, "backlog.starved")).containsExactly(0L);
  }

  @Test
  void theFirstReconciliationDoesNotCountAsTheLongest() {
    for (int seconds : new int[] {9, 2, 1}) {
      Reconciliation each = start(sites, "a");
      after(seconds, "backlog.age");
      each.end(false);
    }
    start(sites, "a");

    assertThat(after(5, "backlog.longest_time")).containsExactly(2.0);
  }

  @Test
  void aHangThatEndedInAFailureDoesNotExcuseTheNextOne() {
    start(sites, "a").end(false);
    Reconciliation hanging = start(sites, "a");
    after(600, "backlog.age");
    fail(hanging);
    start(sites, "b");

    assertThat(after(5, "backlog.longest_time")).isEmpty();
  }

  @Test
  void anExhaustedResourceIsReportedUntilItSucceedsOrIsDeleted() {
    fail(start(sites, "a"));
    fail(start(sites, "b"));
    assertThat(after(1, "resource.name")).containsExactly("a", "b");

    start(sites, "a").end(false);
    assertThat(after(5, "resource.name")).containsExactly("b");
    sites.onDelete("b");
    assertThat(after(5, "resource.name")).isEmpty();
  }

  @Test
  void aLastAttemptIsNotTheEndIfAnEventHasArrived() {
    Reconciliation last = start(sites, "a");
    sites.onEvent("a", new Trigger(TriggerCause.OTHER, null, clock.get()));
    fail(last);

    assertThat(after(1, "resource.name")).isEmpty();
  }

  @Test
  void ofManyResourcesTenAreReportedWithTheirNumber() {
    IntStream.range(0, 40).forEach(i -> fail(start(sites, "site-" + i)));

    assertThat(after(1, "backlog.size")).hasSize(10).containsOnly(40L);
  }
}
