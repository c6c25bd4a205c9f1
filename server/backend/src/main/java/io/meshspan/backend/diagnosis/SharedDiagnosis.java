package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.diagnosis.Heartbeat.Role;
import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.SendersFile;
import io.meshspan.diagnosis.coverage.BlindSpot.Reason;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SpanFeed;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
 * of the two is the elected {@link DiagnosisLeader}; all backends serve its findings.
 *
 * <p>Once a second, each backend writes a heartbeat, reads all documents, and takes the role that
 * {@link BackendMembers} gives it.
 */
public final class SharedDiagnosis implements BackendDiagnosis {
  private static final Logger LOG = LoggerFactory.getLogger(SharedDiagnosis.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration INTERVAL_WITHOUT_LEADER = Duration.ofMillis(250);

  private final SpanFeed feed;
  private final Observers observers;
  private final SettingsSource settings;
  private final Scheduler scheduler;
  private final JsonDocuments documents;
  private final Interruptions interruptions = new Interruptions();
  private final HeartbeatExchange heartbeats;
  private final SharedSilences silenceStore;
  private final Silences silences;
  private final SharedNodes nodes;
  private final SharedProcesses processes;
  private final LeaderView view;
  private final RepeatingTask loop;
  private volatile Optional<DiagnosisLeader> leader = Optional.empty();

  // Used by the loop, and by close once that has ended.
  private Consumer<DiagnosisLeader> startLeader; // null until the start
  private Optional<Runner> runner = Optional.empty();
  private LeaderTerm leaderTerm; // null until this backend first leads
  private boolean isCandidate;
  private long term;
  private long evaluatedAt = NEVER;

  /**
   * A store that several backends share.
   *
   * @param canStore whether this backend can currently store spans
   * @param writeDelay how long the oldest pending write has waited
   */
  public record Store(
      SpanFeed feed,
      SharedDocuments documents,
      BooleanSupplier canStore,
      Supplier<Duration> writeDelay) {}

  /**
   * Other consumers of the spans of all backends.
   *
   * @param allSpans receives the spans that arrive while this backend is the leader
   */
  public record Observers(
      NodeDirectory nodes, ServerAddresses addresses, Consumer<List<Span>> allSpans) {}

  /**
   * The rules that run in this backend, and their reader.
   *
   * @param requests the keys of the operators' requests that the rules have received
   */
  private record Runner(
      RuleEvaluator evaluator, SpanFeedReader reader, RepeatingTask loop, Set<String> requests) {}

  private SharedDiagnosis(
      Store store, Observers observers, SettingsSource settings, Scheduler scheduler) {
    this.feed = store.feed();
    this.observers = observers;
    this.settings = settings;
    this.scheduler = scheduler;
    this.loop = new RepeatingTask(scheduler.monitor("heartbeat"), this::round);
    this.documents = new JsonDocuments(store.documents());
    this.heartbeats =
        new HeartbeatExchange(
            documents, interruptions, store.canStore(), store.writeDelay(), scheduler::now);
    this.silenceStore = new SharedSilences(documents, scheduler.clock());
    this.silences = new Silences(scheduler.clock(), silenceStore).with(settings);
    this.nodes = new SharedNodes(documents);
    this.processes =
        new SharedProcesses(
            documents, observers.nodes(), observers.addresses(), scheduler::nanoTime);
    this.view = new LeaderView(documents, nodes, () -> leader.isPresent(), scheduler::now);
  }

  /** Reads the current findings, silences and processes, if the store responds. */
  public static SharedDiagnosis open(
      Store store, Observers observers, SettingsSource settings, Scheduler scheduler) {
    SharedDiagnosis shared = new SharedDiagnosis(store, observers, settings, scheduler);
    try {
      long requestedAt = scheduler.now();
      SharedDocuments.Listing listing = shared.documents.list();
      shared.read(listing, shared.heartbeats.members(listing, requestedAt));
    } catch (StoreUnavailableException e) {
      LOG.warn("The diagnosis is blind until the store answers: {}", e.getMessage());
    }
    return shared;
  }

  @Override
  public void start(AlertingConfig alerts, URI page, Explanations explanations) {
    startLeader = each -> each.start(alerts, page, explanations);
    scheduler.start(loop);
  }

  @Override
  public Optional<StateStore> suggestionStore() {
    return Optional.of(new SharedState("suggestions", documents, scheduler));
  }

  private Duration round() {
    long heartbeatAt = scheduler.nanoTime();
    sendHeartbeat(role());
    long requestedAt = scheduler.now();
    SharedDocuments.Listing listing = documents.list();
    BackendMembers members = heartbeats.members(listing, requestedAt);
    heartbeats.update(members, listing.shards());
    long highestTerm = Math.max(members.highestTerm(), LeaderTerm.highestTerm(listing));
    if (highestTerm > term && leader.isPresent()) {
      LOG.warn("Another backend has taken over the diagnosis, as this one's heartbeat was late");
      endTerm(DiagnosisLeader::abandon);
    } else if (heartbeats.isImpaired() && leader.isPresent()) {
      LOG.warn(
          "This backend gives up the diagnosis, as others reach more shards; check its network");
      endTerm(DiagnosisLeader::handOver);
    }
    if (leader.isPresent()) {
      leaderTerm.renewLease(heartbeatAt);
    }
    read(listing, members);
    runOrStop(members);
    runner.ifPresent(
        each -> nodes.pollRequests(listing, requestedAt, each.requests(), each.evaluator()));
    return elect(members, highestTerm);
  }

  private void read(SharedDocuments.Listing listing, BackendMembers members) {
    silenceStore.update(listing);
    view.update(listing, members);
    processes.update(listing);
  }

  private Role role() {
    if (leader.isPresent() || isCandidate) {
      return Role.SPEAKER;
    }
    return runner
        .map(each -> each.reader().isReady() ? Role.STANDBY : Role.CATCHING_UP)
        .orElse(heartbeats.isImpaired() ? Role.IMPAIRED : Role.RECEIVER);
  }

  private void sendHeartbeat(Role role) {
    leader.ifPresent(each -> evaluatedAt = each.evaluatedAt());
    heartbeats.sendHeartbeat(
        role, term, evaluatedAt, leader.flatMap(any -> runner).map(this::coverage));
  }

  private Coverage coverage(Runner of) {
    RuleEvaluator.Snapshot snapshot = of.evaluator().snapshot();
    long lag = scheduler.now() - snapshot.findings().evaluatedAt();
    return snapshot
        .coverage()
        .with(Reason.BEHIND, lag > SpanFeedReader.CAUGHT_UP ? lag / SECOND : 0);
  }

  private void runOrStop(BackendMembers members) {
    boolean isWanted =
        leader.isPresent() || (!heartbeats.isImpaired() && members.isRunner(heartbeats.id()));
    if (isWanted && runner.isEmpty() && heartbeats.isSettled()) {
      runner = Optional.of(startRunner());
    } else if (!isWanted) {
      runner.ifPresent(each -> each.loop().stop());
      runner = Optional.empty();
    }
  }

  private Runner startRunner() {
    Diagnosis diagnosis = new Diagnosis(settings.kinds(), settings);
    long start = scheduler.now() - SpanFeedReader.REPLAY;
    String key = LeaderTerm.BASELINES;
    new BaselinesFile(new BufferedState(key, documents.read(key, Function.identity()), text -> {}))
        .readInto(diagnosis, start);
    RuleEvaluator evaluator = new RuleEvaluator(diagnosis, interruptions, start);
    SpanFeedReader reader =
        new SpanFeedReader(feed, evaluator, interruptions, this::onFeed, scheduler::now);
    RepeatingTask polls = new RepeatingTask(scheduler.monitor("diagnosis"), reader::poll);
    scheduler.start(polls);
    return new Runner(evaluator, reader, polls, new HashSet<>());
  }

  private void onFeed(List<Span> batch) {
    processes.observe(batch);
    if (leader.isPresent()) {
      observers.allSpans().accept(batch);
    }
  }

  /**
   * Runs one step of the election. A candidate claims a term in one round, and becomes the leader
   * in the next if it sees no other claim. Of two concurrent candidates, at least one sees the
   * other.
   */
  private Duration elect(BackendMembers members, long highestTerm) {
    if (isCandidate) {
      isCandidate = false;
      if (highestTerm == term
          && !members.hasOtherCandidate(heartbeats.id())
          && runner.isPresent()) {
        lead(members);
        return Duration.ZERO;
      }
    } else if (role() == Role.STANDBY
        && heartbeats.isSettled()
        && members.isSuccessor(heartbeats.id())
        // Rules that are behind the published findings would report ended faults again.
        && runner.orElseThrow().evaluator().snapshot().findings().evaluatedAt()
            >= members.evaluatedAt()) {
      // Based on the time, so that it also exceeds a term stored only on an unreachable shard.
      term = Math.max(highestTerm + 1, scheduler.now() / SECOND);
      isCandidate = true;
      return Duration.ZERO;
    }
    return members.leader().isEmpty() && runner.isPresent() ? INTERVAL_WITHOUT_LEADER : INTERVAL;
  }

  private void lead(BackendMembers members) {
    RuleEvaluator evaluator = runner.orElseThrow().evaluator();
    // The alerts are read first, so the findings include each one that has fired.
    leaderTerm = new LeaderTerm(term, documents, evaluator, processes, view, scheduler::nanoTime);
    PublishedFindings published =
        documents
            .read(LeaderTerm.FINDINGS, StoredJson.parser(PublishedFindings.class))
            .orElse(PublishedFindings.NONE)
            .confirmedAt(members.evaluatedAt());
    Optional<JsonNode> senders = documents.read(LeaderTerm.SENDERS, Function.identity());
    evaluator.readSenders(
        new SendersFile(new BufferedState(LeaderTerm.SENDERS, senders, text -> {})));
    evaluator.adopt(published);
    // The last leader may have missed one, about a finding that these rules have only now.
    runner.orElseThrow().requests().removeIf(key -> key.startsWith(SharedNodes.ACCEPT));
    processes.rewriteSoon();
    DiagnosisLeader next =
        new DiagnosisLeader(evaluator, leaderTerm, published, silences, settings, scheduler);
    leader = Optional.of(next);
    startLeader.accept(next);
    LOG.info("This backend now leads the diagnosis");
  }

  private void endTerm(Consumer<DiagnosisLeader> how) {
    DiagnosisLeader ending = leader.orElseThrow();
    try {
      how.accept(ending);
      evaluatedAt = ending.evaluatedAt();
    } finally {
      leader = Optional.empty();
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
  public Map<MeshId, List<GroupLag>> consumerGroups() {
    return leader.map(DiagnosisLeader::consumerGroups).orElse(Map.of());
  }

  @Override
  public List<DeliveryCounts> deliveries() {
    return leader.map(DiagnosisLeader::deliveries).orElse(List.of());
  }

  @Override
  public void onStored(List<Span> batch) {} // the rules get them from the feed

  /** Stops, and hands over to the standby if the store responds. */
  @Override
  public void close() {
    boolean wasRunning = startLeader != null && !loop.isClosed();
    loop.close();
    runner.ifPresent(each -> each.loop().stop());
    try {
      if (leader.isPresent()) {
        endTerm(heartbeats.isConnected() ? DiagnosisLeader::handOver : DiagnosisLeader::abandon);
      }
      if (wasRunning && heartbeats.isConnected()) {
        sendHeartbeat(Role.STOPPED);
      }
    } catch (StoreUnavailableException e) {
      LOG.warn(
          "Cannot announce the stop; other backends notice it within 10 s: {}", e.getMessage());
    }
    runner.ifPresent(each -> each.loop().close());
  }
}
