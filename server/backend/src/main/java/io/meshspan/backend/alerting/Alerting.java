package io.meshspan.backend.alerting;

import io.meshspan.backend.alerting.Notification.Event;
import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StateFile;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.diagnosis.state.StoredJson;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Sends alerts about the findings of a diagnosis. Thread-safe. */
public final class Alerting implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final String WEBHOOK = "webhook";
  private static final String ALERTMANAGER = "alertmanager";

  private final Supplier<List<Finding>> findings;
  private final List<Finding> findingsAtStart;
  private final Silences silences;
  private final FindingKinds kinds;
  private final Scheduler scheduler;
  private final List<Route> routes = new CopyOnWriteArrayList<>();
  private final RepeatingTask timer;

  private SettingsSource settings = DiagnosisSettings.DEFAULTS;
  private Explanations explanations = Explanations.NONE;
  private Optional<StateStore> stateStore = Optional.empty();
  private Optional<WebhookOutbox> webhook = Optional.empty();
  private List<WebhookOutbox.Post> savedPosts = List.of();

  /** Receivers that get the same alerts. */
  private record Route(String name, AlertTracker tracker, List<AlertSender> senders) {}

  /** Create this before spans arrive. Findings that have already ended never fire. */
  public Alerting(
      Supplier<List<Finding>> findings,
      Silences silences,
      FindingKinds kinds,
      Scheduler scheduler) {
    this.findings = findings;
    this.findingsAtStart = findings.get();
    this.silences = silences;
    this.kinds = kinds;
    this.scheduler = scheduler;
    this.timer = new RepeatingTask(scheduler.monitor("alerting"), this::tick);
  }

  /** Applies the operator's kinds, severities and runbooks. */
  public synchronized Alerting withSettings(SettingsSource source) {
    settings = source;
    return this;
  }

  /** Adds changes and suggestions to the alerts. Call it before the start. */
  public synchronized Alerting withExplanations(Explanations source) {
    explanations = source;
    return this;
  }

  /** Returns the store for the state of alerts in a file. */
  public static StateStore stateFile(Path path) {
    return new StateFile(path, AlertState.VERSION, "alerts");
  }

  /**
   * Starts sending. Call it once.
   *
   * @param page the URL of this backend's page
   * @param state keeps firing alerts and unsent posts for the next run or leader
   */
  public synchronized void start(AlertingConfig config, URI page, Optional<StateStore> state) {
    if (config.webhook().isEmpty() && config.alertmanagers().isEmpty()) {
      return;
    }
    stateStore = state;
    AlertState stored =
        stateStore
            .flatMap(each -> each.read(StoredJson.parser(AlertState.class)))
            .orElse(AlertState.empty());
    AlertText text = new AlertText(kinds, config.pageUrl(page), explanations);
    if (config.webhook().isPresent()) {
      savedPosts = stored.unsent();
      webhook = Optional.of(new WebhookOutbox(text, scheduler.clock(), savedPosts));
      AlertSender sender =
          new AlertSender(
              WEBHOOK, config.webhook().get(), webhook.get(), scheduler.monitor(WEBHOOK));
      addRoute(WEBHOOK, config.webhookConfidence(), List.of(sender), stored);
    }
    for (Confidence level : config.alertmanagerConfidences()) {
      List<AlertSender> senders = new ArrayList<>();
      for (AlertTarget each : config.alertmanagers()) {
        Outbox outbox = new AlertmanagerOutbox(text, scheduler.clock(), level);
        senders.add(
            new AlertSender(
                ALERTMANAGER, each.alertmanagerApi(), outbox, scheduler.monitor(ALERTMANAGER)));
      }
      addRoute(ALERTMANAGER + " " + level.text(), level, senders, stored);
    }
    scheduler.start(timer);
  }

  private void addRoute(
      String name, Confidence level, List<AlertSender> senders, AlertState stored) {
    if (!senders.isEmpty()) {
      List<AlertGroup> restored = stored.firing().getOrDefault(name, List.of());
      routes.add(new Route(name, new AlertTracker(level, restored, findingsAtStart), senders));
      senders.forEach(AlertSender::start);
    }
  }

  private synchronized Duration tick() {
    if (!timer.isClosed()) {
      evaluate();
    }
    return INTERVAL;
  }

  private void evaluate() {
    List<Finding> all = findings.get();
    Set<Long> silenced = silences.silencedBy(all).keySet();
    IncidentDescriber describer =
        new IncidentDescriber(kinds, settings.current().rules(), silenced);
    List<List<Notification>> byRoute =
        routes.stream().map(route -> route.tracker().update(all, silenced, describer)).toList();
    Set<Long> unexplained =
        byRoute.stream()
            .flatMap(List::stream)
            .filter(each -> each.event() == Event.BEGAN || each.event() == Event.CHANGED)
            .filter(each -> each.fields().isSymptomOnly())
            .map(each -> each.fields().incident().id())
            .collect(Collectors.toSet());
    if (!unexplained.isEmpty()) {
      explanations.prepare(unexplained);
    }
    Set<Long> news = explanations.takeNews();
    boolean isChanged = false;
    for (int i = 0; i < routes.size(); i++) {
      Route route = routes.get(i);
      List<Notification> notifications =
          byRoute.get(i).stream().map(each -> each.updatedIf(news)).toList();
      route.senders().forEach(sender -> sender.outbox().add(notifications));
      isChanged |= notifications.stream().anyMatch(each -> each.event() != Event.CONTINUES);
    }
    // Saved before sending, so that a restart knows each alert that was sent.
    if (isChanged || !posts().equals(savedPosts)) {
      save();
    }
    routes.forEach(route -> route.senders().forEach(AlertSender::wakeUp));
  }

  private List<WebhookOutbox.Post> posts() {
    return webhook.map(WebhookOutbox::posts).orElse(List.of());
  }

  private void save() {
    Map<String, List<AlertGroup>> firing = new LinkedHashMap<>();
    routes.forEach(route -> firing.put(route.name(), route.tracker().firing()));
    savedPosts = posts();
    stateStore.ifPresent(to -> to.write(StoredJson.write(new AlertState(firing, savedPosts))));
  }

  /** The delivery counts, one for each receiver. */
  public List<DeliveryCounts> deliveries() {
    Map<List<String>, DeliveryCounts> byReceiver = new LinkedHashMap<>();
    routes.stream()
        .flatMap(route -> route.senders().stream())
        .map(AlertSender::counts)
        .forEach(
            each ->
                byReceiver.merge(
                    List.of(each.receiver(), each.address()), each, DeliveryCounts::plus));
    return List.copyOf(byReceiver.values());
  }

  /** Stops without sending or saving, since another backend takes over. Idempotent. */
  public void abandon() {
    timer.stop();
    routes.forEach(route -> route.senders().forEach(AlertSender::close));
  }

  /** Saves the state and stops. Firing alerts are not resolved. Idempotent. */
  @Override
  public synchronized void close() {
    if (!timer.isClosed()) {
      // A finding that has just ended would never fire after a restart.
      var unused = timer.runOnce();
      abandon();
      save();
    }
  }
}
