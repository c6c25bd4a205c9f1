package io.meshspan.diagnosis;

import io.meshspan.diagnosis.baseline.rhythm.Rhythms;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.coverage.RuleHealth;
import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.SpanRule;
import io.meshspan.diagnosis.detect.consumers.ConsumerRule;
import io.meshspan.diagnosis.detect.declared.DeclaredFindings;
import io.meshspan.diagnosis.detect.declared.DeclaredRule;
import io.meshspan.diagnosis.detect.declared.ExpectedReports;
import io.meshspan.diagnosis.detect.declared.InvariantRule;
import io.meshspan.diagnosis.detect.declared.OwnRules;
import io.meshspan.diagnosis.detect.jvm.RuntimeRule;
import io.meshspan.diagnosis.detect.ledger.ContractCalls;
import io.meshspan.diagnosis.detect.ledger.ContractRule;
import io.meshspan.diagnosis.detect.ledger.TransactionRule;
import io.meshspan.diagnosis.detect.links.LastContacts;
import io.meshspan.diagnosis.detect.links.LinkFaultFilter;
import io.meshspan.diagnosis.detect.links.LinkStateRule;
import io.meshspan.diagnosis.detect.links.MessageRule;
import io.meshspan.diagnosis.detect.links.PartitionRule;
import io.meshspan.diagnosis.detect.links.PeerReports;
import io.meshspan.diagnosis.detect.links.TcpStallRule;
import io.meshspan.diagnosis.detect.ml.ModelRule;
import io.meshspan.diagnosis.detect.nodes.AbsenceRule;
import io.meshspan.diagnosis.detect.nodes.ClockRule;
import io.meshspan.diagnosis.detect.nodes.GroupViews;
import io.meshspan.diagnosis.detect.nodes.NoDataRule;
import io.meshspan.diagnosis.detect.nodes.SlowMemberRule;
import io.meshspan.diagnosis.detect.nodes.SlowReplicaRule;
import io.meshspan.diagnosis.detect.operators.ReconcileRule;
import io.meshspan.diagnosis.detect.raft.ElectionTracker;
import io.meshspan.diagnosis.detect.raft.LeaderlessRule;
import io.meshspan.diagnosis.detect.raft.UnstableLeaderRule;
import io.meshspan.diagnosis.detect.replication.DiskSpaceRule;
import io.meshspan.diagnosis.detect.replication.ServerRule;
import io.meshspan.diagnosis.detect.replication.WatcherRule;
import io.meshspan.diagnosis.detect.replication.WatcherStatuses;
import io.meshspan.diagnosis.detect.requests.RequestRule;
import io.meshspan.diagnosis.detect.requests.activity.ActivityLog;
import io.meshspan.diagnosis.detect.requests.activity.HangingRequestRule;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.detect.requests.jobs.JobRule;
import io.meshspan.diagnosis.detect.requests.measure.SpanReducer;
import io.meshspan.diagnosis.detect.requests.profile.Profiles;
import io.meshspan.diagnosis.detect.requests.work.StoppedWorkRule;
import io.meshspan.diagnosis.detect.ring.RingRule;
import io.meshspan.diagnosis.explain.Basis;
import io.meshspan.diagnosis.explain.CpuStarvation;
import io.meshspan.diagnosis.explain.RootCauses;
import io.meshspan.diagnosis.explain.impact.RingNotes;
import io.meshspan.diagnosis.explain.impact.Takeovers;
import io.meshspan.diagnosis.explain.jvm.JvmExplainer;
import io.meshspan.diagnosis.explain.requests.ExampleExplainer;
import io.meshspan.diagnosis.explain.requests.RequestExplainer;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.incident.Linker;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.topology.Topology;
import io.meshspan.diagnosis.topology.contact.ContactFinder;
import io.meshspan.diagnosis.topology.contact.KindInference;
import io.meshspan.diagnosis.topology.contact.RecentSpans;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Creates all rules, and evaluates them in order. */
final class Rules {
  private final Nodes nodes;
  private final RuleSet rules;
  private final RuleGuard ofNodes;
  private final Reporter reporter;
  private final ExpectedReports expected = new ExpectedReports();
  private final OwnRules own;
  private final List<FindingKind> undeclared;
  private final RecentSpans recent = new RecentSpans();
  private final ContactFinder contacts;
  private final SpanDispatcher dispatcher;
  private final BlindSpots blindSpots;
  private final ElectionTracker groups;
  private final RequestRule requests;
  private final JobRule jobs;
  private final StoppedWorkRule work;
  private final ConsumerRule consumers;
  private final RuntimeRule runtime;
  private final WatcherRule watchers;
  private final NoDataRule noData;
  private final VitalsReader vitals;
  private final InvariantRule.Memory memory;
  private final SpanReducer reducer = new SpanReducer();
  private final Set<String> events = new HashSet<>(PeerReports.EVENTS);

  public Rules(
      FindingKinds kinds,
      DiagnosisSettings settings,
      Nodes nodes,
      FindingLog log,
      BlindSpots blindSpots,
      InvariantRule.Memory memory) {
    this.nodes = nodes;
    this.memory = memory;
    rules = new RuleSet(kinds.spans(), blindSpots.counter(BlindSpot.Reason.FAILURE));
    ofNodes = rules.guard("nodes");
    this.blindSpots = blindSpots;
    KindInference spanKinds =
        new KindInference(
            span -> rules.handlersOf(span.name()) != null,
            blindSpots.counter(BlindSpot.Reason.WITHOUT_KIND),
            blindSpots.counter(BlindSpot.Reason.OTHER_LIMITS));
    contacts = new ContactFinder(recent, rules::onContact, rules::onServerSpan);
    reporter =
        new Reporter(
            log,
            new Topology(nodes, blindSpots.counter(BlindSpot.Reason.OTHER_LIMITS)),
            kinds,
            settings,
            nodes::hasSeveralMeshes,
            blindSpots.counter(BlindSpot.Reason.OTHER_LIMITS));
    RootCauses causes = new RootCauses(log);
    Runnable onLinkDropped = blindSpots.counter(BlindSpot.Reason.TOO_MANY_LINKS);
    Runnable onOperationDropped = blindSpots.counter(BlindSpot.Reason.TOO_MANY_OPERATIONS);

    // Rules are evaluated in this order. A rule must come after those whose results it uses.
    LastContacts lastContacts = rules.add("nodes", new LastContacts(onLinkDropped));
    rules.add("nodes", new PeerReports(nodes, lastContacts));
    List<FindingKind> declared =
        kinds.byName().values().stream().filter(kinds::declaresNamesOf).toList();
    undeclared = kinds.byName().values().stream().filter(it -> !kinds.declaresNamesOf(it)).toList();
    addDeclared(declared);
    own = rules.add("own-rules", new OwnRules(reporter, this::findingsOf, this::comparisonOf));
    rules.add("absence", new AbsenceRule(nodes, reporter));
    PartitionRule partitions =
        rules.add("partition", new PartitionRule(nodes, lastContacts, reporter));
    LinkFaultFilter linkFaults =
        new LinkFaultFilter(partitions, reporter.topology().connectivity());
    LinkStateRule linkStates =
        rules.add("link-state", new LinkStateRule(nodes, reporter, linkFaults, onLinkDropped));
    rules.add(
        "messages",
        new MessageRule(nodes, reporter, recent, contacts, linkFaults, linkStates, onLinkDropped));
    runtime = new RuntimeRule(nodes, reporter, blindSpots.counter(BlindSpot.Reason.TOO_MANY_NODES));
    rules.add("link-state", new TcpStallRule(nodes, reporter, runtime::healthOf, onLinkDropped));
    rules.add("clock", new ClockRule(nodes, reporter));
    groups =
        rules.add(
            "raft",
            new ElectionTracker(
                nodes, reporter, blindSpots.counter(BlindSpot.Reason.TOO_MANY_GROUPS)));
    rules.add("raft", new LeaderlessRule(nodes, groups, reporter));
    rules.add("raft", new UnstableLeaderRule(groups, reporter));

    rules.add("controllers", new ReconcileRule(nodes, reporter));
    watchers =
        rules.add(
            "servers",
            new WatcherRule(
                nodes, reporter, blindSpots.counter(BlindSpot.Reason.TOO_MANY_SERVICES)));
    ServerRule servers = rules.add("servers", new ServerRule(nodes, reporter));
    RingRule rings =
        rules.add(
            "servers", new RingRule(reporter, ring -> new RingNotes(ring, log, reporter::kinds)));
    rules.add("servers", new DiskSpaceRule(nodes, reporter));
    rules.add(KindNames.SLOW_REPLICA, new SlowReplicaRule(nodes, reporter, onOperationDropped));
    rules.add("models", new ModelRule(nodes, reporter, onOperationDropped));
    ActivityLog activities = rules.add("requests", new ActivityLog());
    RequestExplainer explainer = new RequestExplainer(log, reporter::kinds, activities, causes);
    work = rules.add("requests", new StoppedWorkRule(nodes.expected(), reporter));
    requests =
        rules.add(
            "requests",
            new RequestRule(reporter, blindSpots, contacts::orphanShare, work, explainer));
    rules.add("requests", new HangingRequestRule(activities, requests.graph(), nodes, reporter));
    jobs =
        rules.add(
            "requests",
            new JobRule(
                nodes,
                reporter,
                requests.graph(),
                activities,
                (key, cause) -> causes.offer(key, cause, Basis.SAMPLES)));
    consumers =
        rules.add(
            "consumers",
            new ConsumerRule(
                nodes,
                reporter,
                (key, failure) ->
                    causes.offer(key, new Note(Note.Type.CAUSE, failure.text()), Basis.FAILURE),
                blindSpots.counter(BlindSpot.Reason.TOO_MANY_CONSUMERS)));
    ContractRule contracts =
        rules.add("contracts", new ContractRule(nodes, reporter, onOperationDropped));
    rules.add("contracts", new ContractCalls(recent, contracts, reporter));
    rules.add("contracts", new TransactionRule(nodes, reporter, onOperationDropped));
    rules.add("own-rules", own.comparisons());
    for (FindingKind kind : declared) {
      for (Evidence each : kind.evidence()) {
        if (each.isComparison() && !each.sentence().isEmpty()) {
          rules.add(kind.name(), comparisonOf(kind, each));
        }
      }
    }
    noData = rules.add("absence", new NoDataRule(nodes.expected(), reporter));
    log.setSources(watchers.withWatchers(nodes.sources()));
    rules.add("runtime", runtime);
    Linker linker = new Linker(log, reporter.topology(), reporter::kinds);
    rules.add("linker", new Linking(linker));
    rules.add("linker", causes);
    rules.add("runtime", new CpuStarvation(nodes, log, causes, reporter::kinds));
    rules.add("runtime", new JvmExplainer(runtime.index(), log, reporter::kinds, linker, causes));
    rules.add("requests", explainer);
    rules.add("requests", new ExampleExplainer(activities, log, reporter::kinds, causes));
    Takeovers takeovers = rules.add("raft", new Takeovers(groups, log, reporter::kinds));
    Runnable onNodeDropped = blindSpots.counter(BlindSpot.Reason.TOO_MANY_NODES);
    GroupViews views = rules.add("nodes", new GroupViews(nodes, takeovers::add, onNodeDropped));
    vitals =
        new VitalsReader(
            log,
            nodes.expected(),
            watchers(),
            servers,
            consumers.groups(),
            rings,
            groups,
            views,
            requests.graph(),
            runtime.index());
    dispatcher =
        new SpanDispatcher(
            rules,
            ofNodes,
            nodes.assigner(),
            spanKinds,
            recent,
            contacts,
            requests,
            runtime,
            watchers());
  }

  private record Linking(Linker linker) implements Rule {
    @Override
    public void evaluate(long now) {
      linker.link(now);
    }
  }

  private void addDeclared(List<FindingKind> kinds) {
    rules.add("clients", expected);
    for (FindingKind kind : kinds) {
      if (!kind.declared().isEmpty()) {
        rules.add(kind.name(), new DeclaredRule(kind, findingsOf(kind), expected));
        kind.declared().forEach(each -> events.add(each.event()));
      }
    }
  }

  private DeclaredFindings findingsOf(FindingKind kind) {
    return new DeclaredFindings(
        kind, nodes, reporter, expected, blindSpots.counter(BlindSpot.Reason.TOO_MANY_SUBJECTS));
  }

  private SpanRule comparisonOf(FindingKind kind, Evidence evidence) {
    Runnable onDropped = blindSpots.counter(BlindSpot.Reason.TOO_MANY_SUBJECTS);
    return evidence.invariant().isPresent()
        ? new InvariantRule(kind, evidence, nodes, reporter, memory, onDropped)
        : new SlowMemberRule(nodes, reporter, kind, evidence);
  }

  /** Applies settings. Rules keep what they have learnt. */
  public void apply(DiagnosisSettings settings) {
    reporter.apply(settings);
    own.apply(Stream.concat(undeclared.stream(), settings.rules().ownKinds().stream()).toList());
  }

  /**
   * Restores the findings that were open in an earlier run, or in another backend. If there are
   * any, evaluates the rules once, because a rule ends only findings that it has reported.
   */
  public void restore(List<FindingReport> open, long now) {
    open.forEach(each -> rules.forEach(rule -> rule.restore(each, now), now));
    reporter.accepted().forEach(each -> rules.forEach(it -> it.restoreAccepted(each, now), now));
    if (!open.isEmpty()) {
      evaluate(now);
    }
  }

  /** Has the rules take the present level of an accepted finding as their baseline. */
  void accept(FindingReport accepted, long now) {
    rules.forEach(rule -> rule.accept(accepted, now), now);
  }

  SpanDispatcher dispatcher() {
    return dispatcher;
  }

  /** Records that spans were dropped. Rules then do not report them as missing. */
  public void onSpansSkipped(long now) {
    nodes.onSpansSkipped(now);
    excuseMissingSpans(now);
  }

  private void excuseMissingSpans(long now) {
    contacts.onSpansSkipped(now);
    requests.onSpansSkipped(now);
    jobs.onSpansSkipped(now);
    work.onSpansSkipped();
  }

  public void evaluate(long now) {
    contacts.join();
    reporter.rhythms().forgetExpired(now);
    recent.forgetRetired(now);
    boolean isWaiting = nodes.nodesInGracePeriod() > 0;
    if (isWaiting) {
      excuseMissingSpans(now);
    }
    ofNodes.run(() -> nodes.update(now), now);
    rules.forEach(
        rule -> {
          if (!isWaiting || !rule.comparesNodes()) {
            rule.evaluate(now);
          }
        },
        now);
  }

  /** Returns a copy of the span with only the fields that rules read, to save memory. */
  public Span reduce(Span span, Resource resource) {
    if (own.reads(span) || span.name().equals(SpanNames.MESH_WATCHER_STATUS)) {
      return span;
    }
    List<Rule.Handler> handlers = rules.handlersOf(span.name());
    boolean isRead = handlers != null && !handlers.isEmpty();
    return Span.builder(span.traceId(), span.spanId(), span.name())
        .parent(span.parent())
        .kind(span.kind())
        .times(span.startEpochNanos(), span.endEpochNanos())
        .status(span.status())
        .traceState(span.traceState())
        .fragment(span.fragment())
        .attributes(
            handlers == null
                ? reducer.attributes(span)
                : span.attributes().stream()
                    .filter(each -> isRead || each.key().equals(ProcessIdentity.NODE_ID))
                    .toList())
        .events(
            Stream.concat(
                    span.events().stream().filter(each -> events.contains(each.name())),
                    reducer.events(span))
                .toList())
        .links(span.links().stream().limit(handlers == null ? SpanReducer.MAX_LINKS : 1).toList())
        .resource(resource)
        .build();
  }

  /** Returns true if a mesh is still starting, so that faults may not be reported yet. */
  public boolean isForming(long now) {
    return nodes.isForming(now) || groups.isForming(now);
  }

  /** Updates the counts of services that are not fully monitored. */
  public void countBlindSpots(long now) {
    requests.countBlindSpots(now);
    blindSpots.set(BlindSpot.Reason.WITHOUT_AGENT, nodes.watchedOnly().count());
    blindSpots.set(BlindSpot.Reason.WITHOUT_RESOURCES, runtime.withUnwatchedResources());
    blindSpots.set(BlindSpot.Reason.MISSING_PARENTS, (long) (100 * contacts.orphanShare()));
  }

  /** Sets why the backend refuses spans; empty if it takes them. */
  public void setIntakeError(Optional<String> error) {
    noData.setIntakeError(error);
  }

  public WatcherStatuses watchers() {
    return watchers.statuses();
  }

  void forgetWatchers(BiPredicate<MeshId, String> byMeshAndService) {
    watchers.forget(byMeshAndService);
  }

  void forgetEvidence(MeshId mesh, Set<String> ofNodes, long now) {
    runtime.index().forget(mesh, ofNodes);
  }

  /** The blind spots that have a sentence of their own. */
  public Stream<BlindSpot> namedBlindSpots() {
    return Stream.concat(watchers().gaps().map(BlindSpot::ofWatcher), rules.blindSpots());
  }

  public Rhythms rhythms() {
    return reporter.rhythms();
  }

  public JobRule jobs() {
    return jobs;
  }

  public StoppedWorkRule work() {
    return work;
  }

  public Profiles profiles() {
    return requests.profiles();
  }

  public void finish(long now) {
    rules.forEach(rule -> rule.finish(now), now);
  }

  /** Returns the services with their baselines. */
  public RequestGraph services() {
    return requests.graph();
  }

  public SortedMap<MeshId, List<GroupLag>> consumerGroups(long now) {
    return consumers.groups().current(now);
  }

  /** Returns empty if reading them fails, which then counts as a failure of a rule. */
  public Optional<VitalsSnapshot> vitals(long now) {
    List<VitalsSnapshot> read = new ArrayList<>();
    ofNodes.run(() -> read.add(vitals.read(now)), now);
    return read.stream().findFirst();
  }

  public List<RuleHealth> health(long now) {
    return rules.health(now);
  }
}
