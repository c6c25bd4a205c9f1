package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.diagnosis.Heartbeat.Role;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.coverage.BlindSpot.Reason;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.silence.Silences;
import io.meshspan.query.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SpanFeed;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.model.Span;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The diagnosis of backends that share a store. Two of them run the rules on the store's feed. One
 * of these, the speaker, publishes its findings and sends the alerts; all serve its findings.
 *
 * <p>Once a second, each backend writes a heartbeat, reads all documents, and takes the role that
 * {@link Members} gives it.
 */
public final class SharedDiagnosis implements BackendDiagnosis {
  private static final Logger LOG = LoggerFactory.getLogger(SharedDiagnosis.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration WITHOUT_SPEAKER = Duration.ofMillis(250);

  private final SpanFeed feed;
  private final Observers observers;
  private final DiagnosisSettings settings;
  private final Clock clock;
  private final Documents documents;
  private final Interruptions interruptions = new Interruptions();
  private final Presence presence;
  private final SharedSilences silenceStore;
  private final Silences silences;
  private final SharedNodes nodes;
  private final SharedProcesses processes;
  private final SpeakerView view;
  private final Loop loop = new Loop("meshspan-heartbeat", this::round);
  private volatile Optional<Speaker> speaker = Optional.empty();

  // Used by the loop, and by close once that has ended.
  private Consumer<Speaker> startSpeaker; // null until the start
  private Optional<Runner> runner = Optional.empty();
  private boolean isClaiming;
  private long term;
  private long evaluatedAt = NEVER;

  /**
   * A store that several backends share.
   *
   * @param canStore whether this backend stores the spans that it is sent
   * @param writeDelay for how long the oldest spans that are being stored have waited
   */
  public record Store(
      SpanFeed feed,
      SharedDocuments documents,
      BooleanSupplier canStore,
      Supplier<Duration> writeDelay) {}

  /**
   * What else needs the spans of all backends.
   *
   * @param allSpans takes the spans that arrive while this backend speaks
   */
  public record Observers(
      NodeDirectory nodes, ServerAddresses addresses, Consumer<List<Span>> allSpans) {}

  /**
   * The rules in this backend.
   *
   * @param forgotten the keys of the requests that they have got
   */
  private record Runner(Evaluator evaluator, Follower follower, Loop loop, Set<String> forgotten) {}

  private SharedDiagnosis(
      Store store, Observers observers, DiagnosisSettings settings, Clock clock) {
    this.feed = store.feed();
    this.observers = observers;
    this.settings = settings;
    this.clock = clock;
    this.documents = new Documents(store.documents());
    this.presence =
        new Presence(documents, interruptions, store.canStore(), store.writeDelay(), this::now);
    this.silenceStore = new SharedSilences(documents, clock);
    this.silences = new Silences(clock, silenceStore);
    this.nodes = new SharedNodes(documents);
    this.processes = new SharedProcesses(documents, observers.nodes(), observers.addresses());
    this.view = new SpeakerView(documents, nodes, () -> speaker.isPresent(), this::now);
  }

  /** Reads the present findings, silences and processes, if the store answers. */
  public static SharedDiagnosis open(
      Store store, Observers observers, DiagnosisSettings settings, Clock clock) {
    SharedDiagnosis shared = new SharedDiagnosis(store, observers, settings, clock);
    try {
      long askedAt = shared.now();
      SharedDocuments.Listing listing = shared.documents.list();
      shared.read(listing, shared.presence.members(listing, askedAt));
    } catch (StoreUnavailableException e) {
      LOG.warn("The diagnosis is blind until the store answers: {}", e.getMessage());
    }
    return shared;
  }

  private long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  @Override
  public void start(AlertingConfig alerts, URI page) {
    startSpeaker = each -> each.start(alerts, page);
    loop.start();
  }

  private Duration round() {
    long beatAt = System.nanoTime();
    beat(role());
    long askedAt = now();
    SharedDocuments.Listing listing = documents.list();
    Members members = presence.members(listing, askedAt);
    presence.update(members, listing.shards());
    long highestTerm = Math.max(members.highestTerm(), TermDocuments.highestTerm(listing));
    if (highestTerm > term && speaker.isPresent()) {
      LOG.warn("Another backend has taken over the diagnosis, as this one was not heard in time");
      endTerm(Speaker::abandon);
    } else if (presence.isImpaired() && speaker.isPresent()) {
      LOG.warn(
          "This backend gives up the diagnosis, as others reach more shards; check its network");
      endTerm(Speaker::handOver);
    }
    speaker.ifPresent(each -> each.confirm(beatAt));
    read(listing, members);
    runOrStop(members);
    runner.ifPresent(
        each -> nodes.newRequests(listing, askedAt, each.forgotten(), each.evaluator()::forget));
    return elect(members, highestTerm);
  }

  private void read(SharedDocuments.Listing listing, Members members) {
    silenceStore.update(listing);
    view.update(listing, members);
    processes.update(listing);
  }

  private Role role() {
    if (speaker.isPresent() || isClaiming) {
      return Role.SPEAKER;
    }
    return runner
        .map(each -> each.follower().isReady() ? Role.STANDBY : Role.CATCHING_UP)
        .orElse(presence.isImpaired() ? Role.IMPAIRED : Role.RECEIVER);
  }

  private void beat(Role role) {
    speaker.ifPresent(each -> evaluatedAt = each.evaluatedAt());
    presence.beat(role, term, evaluatedAt, speaker.flatMap(any -> runner).map(this::coverage));
  }

  private Coverage coverage(Runner of) {
    Evaluator.Snapshot snapshot = of.evaluator().snapshot();
    long lag = now() - snapshot.findings().evaluatedAt();
    return snapshot.coverage().with(Reason.BEHIND, lag > Follower.CAUGHT_UP ? lag / SECOND : 0);
  }

  private void runOrStop(Members members) {
    boolean isWanted =
        speaker.isPresent() || (!presence.isImpaired() && members.isRunner(presence.id()));
    if (isWanted && runner.isEmpty() && presence.isSettled()) {
      runner = Optional.of(startRunner());
    } else if (!isWanted) {
      runner.ifPresent(each -> each.loop().stop());
      runner = Optional.empty();
    }
  }

  private Runner startRunner() {
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), settings);
    Evaluator evaluator = new Evaluator(diagnosis, interruptions, now() - Follower.REPLAY);
    String key = TermDocuments.BASELINES;
    evaluator.readBaselines(
        new BaselinesFile(
            new BufferedState(key, documents.read(key, Function.identity()), text -> {})));
    Follower follower = new Follower(feed, evaluator, interruptions, this::onFeed, this::now);
    Loop polls = new Loop("meshspan-diagnosis", follower::poll);
    polls.start();
    return new Runner(evaluator, follower, polls, new HashSet<>());
  }

  private void onFeed(List<Span> batch) {
    processes.observe(batch);
    if (speaker.isPresent()) {
      observers.allSpans().accept(batch);
    }
  }

  /**
   * A successor claims a term in one round, and speaks in the next if it sees no other claim. Of
   * two that claim at once, at least one sees the other.
   */
  private Duration elect(Members members, long highestTerm) {
    if (isClaiming) {
      isClaiming = false;
      if (highestTerm == term && !members.isContested(presence.id()) && runner.isPresent()) {
        speak(members);
        return Duration.ZERO;
      }
    } else if (role() == Role.STANDBY
        && presence.isSettled()
        && members.isSuccessor(presence.id())
        // Rules that are behind the published findings would report ended faults again.
        && runner.orElseThrow().evaluator().snapshot().findings().evaluatedAt()
            >= members.evaluatedAt()) {
      // From the time, so that it also exceeds a term that only an absent shard knows.
      term = Math.max(highestTerm + 1, clock.instant().getEpochSecond());
      isClaiming = true;
      return Duration.ZERO;
    }
    return members.speaker().isEmpty() && runner.isPresent() ? WITHOUT_SPEAKER : INTERVAL;
  }

  private void speak(Members members) {
    Speaker next =
        new Speaker(
            new Speaker.Context(documents, silences, processes, view::set, clock),
            runner.orElseThrow().evaluator(),
            term,
            members.evaluatedAt());
    speaker = Optional.of(next);
    startSpeaker.accept(next);
    LOG.info("This backend now speaks for the diagnosis");
  }

  private void endTerm(Consumer<Speaker> how) {
    Speaker ending = speaker.orElseThrow();
    try {
      how.accept(ending);
      evaluatedAt = ending.evaluatedAt();
    } finally {
      speaker = Optional.empty();
    }
  }

  @Override
  public FindingSource source() {
    return view;
  }

  @Override
  public Silences silences() {
    return silences;
  }

  @Override
  public List<DeliveryCounts> deliveries() {
    return speaker.map(Speaker::deliveries).orElse(List.of());
  }

  @Override
  public void onStored(List<Span> batch) {} // the rules get them from the feed

  /** Hands over to the standby, if the store answers. */
  @Override
  public void close() {
    boolean wasRunning = startSpeaker != null && !loop.isClosed();
    loop.close();
    runner.ifPresent(each -> each.loop().stop());
    try {
      if (speaker.isPresent()) {
        endTerm(presence.isConnected() ? Speaker::handOver : Speaker::abandon);
      }
      if (wasRunning && presence.isConnected()) {
        beat(Role.STOPPED);
      }
    } catch (StoreUnavailableException e) {
      LOG.warn(
          "Cannot announce the stop; other backends notice it within 10 s: {}", e.getMessage());
    }
    runner.ifPresent(each -> each.loop().close());
  }
}
