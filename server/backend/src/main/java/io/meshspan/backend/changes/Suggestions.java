package io.meshspan.backend.changes;

import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.diagnosis.support.Times;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a language model about incidents, and keeps its answers. Only the leader asks; other
 * backends read what it has stored. Thread-safe, but only one thread may {@link #poll}.
 */
public final class Suggestions {
  private static final Logger LOG = LoggerFactory.getLogger(Suggestions.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration INTERVAL_WITHOUT_MODEL = Duration.ofMinutes(1);

  /** The agents' reports on threads and resources arrive within this time after an alert. */
  public static final long DELAY = 30 * Times.SECOND;

  /** An incident that changes twice within this time gets one more request, not two. */
  private static final long MIN_PAUSE = Times.MINUTE;

  /** Nobody waits for the cause of an incident that ended earlier. */
  private static final long MAX_AGE = 10 * Times.MINUTE;

  private static final int MAX_REQUESTS = 3;

  /** What has become of a request. */
  public enum Outcome {
    ANSWERED,
    UNKNOWN,
    /** The answer had another form, or cited no real line. */
    DROPPED,
    FAILED
  }

  /**
   * The requests about one incident.
   *
   * @param gist what the incident said at the last one, without its figures; "" to ask again
   */
  record Asked(
      long incident, int requests, long askedAt, String gist, Optional<Suggestion> answer) {
    /** Numbers start at 1 again if the findings are lost. */
    boolean isAbout(Incident other) {
      return incident == other.id()
          && other.findings().stream().anyMatch(each -> each.foundAt() <= askedAt);
    }
  }

  /** The stored form, with the times of the last hour's requests. */
  record State(List<Asked> incidents, List<Long> requestTimes) {}

  private final Optional<LanguageModel> model;
  private final FindingSource diagnosis;
  private final Silences silences;
  private final Supplier<ChangeReports> reports;
  private final Optional<StateStore> store;
  private final Map<Outcome, Long> outcomes = new ConcurrentHashMap<>();
  private final LongAdder inputTokens = new LongAdder();
  private final LongAdder outputTokens = new LongAdder();
  private final Set<Long> news = ConcurrentHashMap.newKeySet();
  private volatile State state = new State(List.of(), List.of());
  private boolean wasLeader;
  private String lastWarning = "";

  public Suggestions(
      Optional<LanguageModel> model,
      FindingSource diagnosis,
      Silences silences,
      Supplier<ChangeReports> reports,
      Optional<StateStore> store) {
    this.model = model;
    this.diagnosis = diagnosis;
    this.silences = silences;
    this.reports = reports;
    this.store = store;
  }

  /** The latest answer about an incident. */
  public Optional<Suggestion> about(Incident incident) {
    return asked(incident).flatMap(Asked::answer);
  }

  private Optional<Asked> asked(Incident incident) {
    return state.incidents().stream().filter(each -> each.isAbout(incident)).findFirst();
  }

  /** Returns the incidents that have a new root cause since the last call. */
  Set<Long> takeNews() {
    Set<Long> taken = Set.copyOf(news);
    news.removeAll(taken);
    return taken;
  }

  /** Sends the request that is due, and waits for its answer. Returns when to call it again. */
  public Duration poll() {
    if (!wasLeader) {
      store.flatMap(it -> it.read(StoredJson.parser(State.class))).ifPresent(it -> state = it);
    }
    wasLeader = diagnosis.isLeader();
    if (wasLeader && model.isPresent()) {
      ChangeReports current = reports.get();
      Set<Long> silenced = silences.silencedBy(current.findings()).keySet();
      Incident.of(current.findings()).stream()
          .filter(each -> isDue(each, silenced, current.now()))
          .map(current.describer()::describe)
          .max(
              Comparator.comparing(IncidentFields::severity)
                  .thenComparingLong(it -> it.incident().id()))
          .ifPresent(each -> askIfAllowed(each.incident(), current));
    }
    return model.isPresent() ? INTERVAL : INTERVAL_WITHOUT_MODEL;
  }

  private boolean isDue(Incident incident, Set<Long> silenced, long now) {
    boolean hasAlerted =
        incident.findings().stream()
            .filter(each -> !each.report().isHint() && !silenced.contains(each.id()))
            .anyMatch(each -> now - each.foundAt() >= DELAY);
    return hasAlerted
        && now - incident.until().orElse(now) < MAX_AGE
        && asked(incident)
            .map(
                last ->
                    last.requests() < MAX_REQUESTS
                        && now - last.askedAt() >= MIN_PAUSE
                        && !last.gist().equals(gistOf(incident)))
            .orElse(true);
  }

  private static String gistOf(Incident incident) {
    Finding root = incident.root();
    return root.id()
        + " "
        + root.report().kind()
        + " "
        + root.culprits()
        + " "
        + incident.evidence().size();
  }

  private void askIfAllowed(Incident incident, ChangeReports current) {
    long now = current.now();
    List<Long> times =
        state.requestTimes().stream().filter(each -> Math.abs(now - each) < Times.HOUR).toList();
    if (times.size() >= model.orElseThrow().requestsPerHour()) {
      warn("The language model's hourly limit is reached; raise --model-requests-per-hour");
      return;
    }
    Optional<Asked> last = asked(incident);
    int requests = last.map(Asked::requests).orElse(0) + 1;
    Optional<Suggestion> before = last.flatMap(Asked::answer);
    // Counted first, so that neither a crash nor a report that fails repeats it.
    List<Long> withThis = Stream.concat(times.stream(), Stream.of(now)).toList();
    save(
        new Asked(incident.id(), requests, now, gistOf(incident), before),
        withThis,
        current.findings());
    Changes changes = current.ofIncident(incident.id(), Optional.empty());
    LanguageModel.Answer response = model.orElseThrow().ask(changes.prompt());
    Optional<Suggestion> answer = read(response, changes);
    if ((answer.isEmpty() && !response.isRetryable()) || !diagnosis.isLeader()) {
      return;
    }
    String gist = answer.isEmpty() ? "" : gistOf(incident);
    try {
      Asked asked = new Asked(incident.id(), requests, now, gist, answer.or(() -> before));
      save(asked, withThis, current.findings());
    } finally { // the answer is in memory, even if it cannot be stored
      String rootCause = answer.map(Suggestion::rootCause).orElse("");
      if (!rootCause.isEmpty() && !rootCause.equals(before.map(Suggestion::rootCause).orElse(""))) {
        news.add(incident.id());
      }
    }
  }

  private Optional<Suggestion> read(LanguageModel.Answer answer, Changes changes) {
    LanguageModel asked = model.orElseThrow();
    inputTokens.add(answer.inputTokens());
    outputTokens.add(answer.outputTokens());
    Optional<Suggestion> parsed = Suggestion.parse(asked.name(), answer.text(), changes.report());
    Outcome outcome;
    if (!answer.failure().isEmpty()) {
      outcome = Outcome.FAILED;
      warn(
          "A request to the language model at "
              + asked.endpoint()
              + " failed: "
              + answer.failure());
    } else if (parsed.isEmpty()) {
      outcome = Outcome.DROPPED;
      warn(
          "Dropping an answer of the language model that is only reasoning or cites no line of the report; use a more capable --model");
    } else {
      outcome = parsed.get().rootCause().isEmpty() ? Outcome.UNKNOWN : Outcome.ANSWERED;
      lastWarning = "";
    }
    outcomes.merge(outcome, 1L, Long::sum);
    return parsed;
  }

  /** Also forgets the incidents that the diagnosis no longer has. */
  private void save(Asked asked, List<Long> times, List<Finding> findings) {
    Set<Long> kept = findings.stream().map(Finding::incident).collect(Collectors.toSet());
    Stream<Asked> others =
        state.incidents().stream()
            .filter(each -> each.incident() != asked.incident() && kept.contains(each.incident()));
    state = new State(Stream.concat(others, Stream.of(asked)).toList(), times);
    store.ifPresent(to -> to.write(StoredJson.write(state)));
  }

  /** Logs a warning unless it repeats the last one. */
  private void warn(String warning) {
    if (!warning.equals(lastWarning)) {
      LOG.warn(warning);
    }
    lastWarning = warning;
  }

  /** The requests of this backend that had an outcome. */
  public long count(Outcome outcome) {
    return outcomes.getOrDefault(outcome, 0L);
  }

  public long inputTokens() {
    return inputTokens.sum();
  }

  public long outputTokens() {
    return outputTokens.sum();
  }
}
