package io.meshspan.backend.changes;

import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.task.TaskMonitor;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.changes.Change;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gives alerts the summaries of their change reports, and the model's suggestions. */
public final class AlertExplanations implements Explanations, AutoCloseable {
  /** Alerts wait this long for their reports. A later one causes an update. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int MAX_LINE = 300;

  /** Beyond this, a storm of alerts would keep the store busy. */
  private static final int MAX_WAITING = 8;

  private final Supplier<ChangeReports> reports;
  private final Suggestions suggestions;
  private final TaskMonitor monitor;
  private final Map<Long, List<String>> lines = new ConcurrentHashMap<>();
  private final Set<Long> late = ConcurrentHashMap.newKeySet();
  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(MAX_WAITING),
          task -> {
            Thread thread = new Thread(task, "meshspan-changes");
            thread.setDaemon(true);
            return thread;
          },
          new ThreadPoolExecutor.DiscardPolicy());

  public AlertExplanations(
      Supplier<ChangeReports> reports, Suggestions suggestions, TaskMonitor monitor) {
    this.reports = reports;
    this.suggestions = suggestions;
    this.monitor = monitor;
  }

  @Override
  public void prepare(Set<Long> incidents) {
    // If the last alerts still wait for the store, these would wait in vain.
    boolean isIdle = executor.getActiveCount() == 0;
    CompletableFuture<?> done =
        CompletableFuture.runAsync(
            () -> incidents.stream().limit(MAX_WAITING).forEach(this::read), executor);
    try {
      done.get(isIdle ? TIMEOUT.toMillis() : 0, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      var unused = done.thenRun(() -> late.addAll(incidents));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(long incident) {
    try {
      ChangeReports current = reports.get();
      lines
          .keySet()
          .retainAll(
              current.findings().stream().map(Finding::incident).collect(Collectors.toSet()));
      lines.put(
          incident,
          current
              .ofIncident(incident, Optional.empty())
              .report()
              .withoutLogTexts()
              .changes()
              .stream()
              .filter(Change::inSummary)
              .map(each -> CodeNames.line(each.sentence(), MAX_LINE))
              .toList());
    } catch (NotFoundException e) {
      // It has been withdrawn since.
    } catch (RuntimeException e) {
      monitor.failed(e);
    }
  }

  @Override
  public List<String> changesOf(Incident incident) {
    if (lines.putIfAbsent(incident.id(), List.of()) == null) {
      executor.execute(() -> read(incident.id())); // after a restart, for the next resend
    }
    return lines.getOrDefault(incident.id(), List.of());
  }

  @Override
  public Optional<String> suggestionFor(Incident incident) {
    return suggestions
        .about(incident)
        .filter(each -> !each.rootCause().isEmpty())
        .map(each -> "Suggestion of " + each.model() + ": " + each.sentence());
  }

  @Override
  public Set<Long> takeNews() {
    Set<Long> news = new HashSet<>(suggestions.takeNews());
    for (long each : List.copyOf(late)) {
      if (late.remove(each) && !lines.getOrDefault(each, List.of()).isEmpty()) {
        news.add(each);
      }
    }
    return news;
  }

  @Override
  public void close() {
    executor.shutdown(); // an interrupt would close the store's files
  }
}
