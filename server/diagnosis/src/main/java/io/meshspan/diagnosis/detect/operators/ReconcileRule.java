package io.meshspan.diagnosis.detect.operators;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the resources that a controller does not bring to their desired state. The controller does
 * the counting, so each span is enough on its own, also after sampling or a restart of the backend.
 */
public final class ReconcileRule implements Rule {
  /** A controller may take a resource through some steps, each triggered by the one before. */
  private static final int MIN_LOOP = 20;

  private static final int ENDLESS_LOOP = 100;

  /** Steps that take this long may be those of a rollout, and cause little load. */
  private static final long SLOW_STEP = 10 * SECOND;

  /** A controller also reverts a few manual edits, which is no fault. */
  private static final int MIN_CONFLICTS = 10;

  private static final long MIN_SERIES_TIME = 3 * SECOND;

  /** A reconciliation that keeps no other one waiting may take this long. */
  private static final long SLOW = 2 * MINUTE;

  /** This is too long, unless it is a habit. */
  private static final long TOO_LONG = 30 * MINUTE;

  private static final int MAX_FINDINGS_OF_KIND = 10;
  private static final int MAX_CONTROLLERS = 1_000;
  private static final int MAX_TEXT = 400;

  private final Reporter reporter;
  private final BoundedMap<GroupKey, Group> groups;
  private final Observations observations;

  /** Resources that were given up, and are tried again. No backlog shows them meanwhile. */
  private final Set<String> retried = new HashSet<>();

  private record GroupKey(MeshId mesh, String controller, String kind) {}

  /** The open findings of one kind about a controller's resources, with their starts. */
  private static final class Group {
    final Map<FindingKey, Long> open = new LinkedHashMap<>();
    long usedAt;

    /** When an alert last said that other resources wait. */
    long starvedAt;
  }

  public ReconcileRule(Nodes nodes, Reporter reporter) {
    // A resource may be deleted, and a loop ends by falling silent.
    List<String> kinds =
        List.of(
            KindNames.STUCK_RECONCILE,
            KindNames.EXHAUSTED_RETRIES,
            KindNames.RECONCILE_LOOP,
            KindNames.CONTESTED_RESOURCE);
    observations = new Observations(kinds, nodes, reporter, any -> true);
    this.reporter = reporter;
    this.groups =
        new BoundedMap<GroupKey, Group>(
                MAX_CONTROLLERS, group -> group.usedAt, reporter::countDropped)
            .sparing(group -> !group.open.isEmpty());
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MAPE_K_RECONCILE, this::onReconcile);
    spans.add(SpanNames.MAPE_K_BACKLOG, this::onBacklog);
  }

  @Override
  public void evaluate(long now) {
    observations.verify(now);
    if (reporter.open(KindNames.EXHAUSTED_RETRIES).isEmpty()) {
      retried.clear();
    }
  }

  private void onReconcile(Span span, Node node, long now) {
    observeOthers(span, node, now);
    observe(KindNames.STUCK_RECONCILE, Outcome.RECOVERED, span, node, now);
    if (text(span, AttributeNames.MAPE_K_RECONCILE_OUTCOME).equals("succeeded")) {
      observe(KindNames.EXHAUSTED_RETRIES, Outcome.RECOVERED, span, node, now);
      retried.remove(nameOf(span));
      learn(span, node);
    } else if (observe(KindNames.EXHAUSTED_RETRIES, Outcome.FAULTY, span, node, now)) {
      retried.add(nameOf(span));
    }
    long count = count(span, AttributeNames.MAPE_K_REPEAT_COUNT);
    long time = nanos(span, AttributeNames.MAPE_K_REPEAT_TIME);
    String rival = text(span, AttributeNames.MAPE_K_REPEAT_RIVAL);
    boolean isLoop = rival.isEmpty();
    Outcome ofLoop = count > 1 && isLoop ? Outcome.FAULTY : Outcome.HEALTHY;
    observe(KindNames.RECONCILE_LOOP, ofLoop, span, node, now);
    observe(
        KindNames.CONTESTED_RESOURCE, isLoop ? Outcome.HEALTHY : Outcome.FAULTY, span, node, now);
    if (count < (isLoop ? MIN_LOOP : MIN_CONFLICTS) || time < MIN_SERIES_TIME) {
      return;
    }
    String written = text(span, AttributeNames.MAPE_K_REPEAT_RESOURCE);
    Statement statement =
        (isLoop ? Sentence.RECONCILE_LOOP : Sentence.CONTESTED_RESOURCE)
            .with(
                controllerOf(span),
                resourceOf(span),
                count,
                Duration.ofNanos(time),
                written.isEmpty() ? resourceOf(span) : written,
                rival);
    Detection detection =
        detect(
            isLoop ? KindNames.RECONCILE_LOOP : KindNames.CONTESTED_RESOURCE,
            isLoop ? confidenceOfLoop(count, time) : Confidence.VERY_LIKELY,
            time,
            statement,
            span,
            node);
    report(detection, span, Math.min(TOO_LONG, 3 * (time / count)), now);
  }

  private static Confidence confidenceOfLoop(long count, long time) {
    if (count >= ENDLESS_LOOP) {
      return Confidence.VERY_LIKELY;
    }
    return time / count < SLOW_STEP ? Confidence.LIKELY : Confidence.POSSIBLE;
  }

  private void learn(Span success, Node node) {
    long since = Times.bounded(success.startEpochNanos());
    Group stuck =
        groups.get(new GroupKey(node.mesh(), controllerOf(success), KindNames.STUCK_RECONCILE));
    habitsOf(success, node)
        .onSuccess(
            resourceOf(success),
            since,
            Times.bounded(success.endEpochNanos()),
            stuck != null && stuck.starvedAt > since);
  }

  private ReconcileHabits habitsOf(Span span, Node node) {
    return new ReconcileHabits(reporter.rhythms(), node.mesh(), controllerOf(span));
  }

  private void onBacklog(Span span, Node node, long now) {
    long age = nanos(span, AttributeNames.MAPE_K_BACKLOG_AGE);
    String state = text(span, AttributeNames.MAPE_K_BACKLOG_STATE);
    observeOthers(span, node, now);
    if (state.equals("running")) {
      observe(KindNames.STUCK_RECONCILE, Outcome.FAULTY, span, node, now);
      onRunning(span, age, node, now);
    } else if (state.equals("exhausted")) {
      retried.remove(nameOf(span));
      long size = count(span, AttributeNames.MAPE_K_BACKLOG_SIZE);
      String failure = text(span, AttributeNames.MAPE_K_BACKLOG_FAILURE);
      Statement statement =
          Sentence.EXHAUSTED_RETRIES.with(
              controllerOf(span),
              resourceOf(span),
              Math.max(1, count(span, AttributeNames.MAPE_K_RECONCILE_ATTEMPT)),
              failure.isEmpty() ? "" : ": " + failure,
              size > 1 ? Sentence.RESOURCES_GIVEN_UP.with(size) : "");
      report(
          detect(KindNames.EXHAUSTED_RETRIES, Confidence.CERTAIN, age, statement, span, node),
          span,
          MINUTE,
          now);
    }
  }

  private void onRunning(Span span, long age, Node node, long now) {
    long longest = nanos(span, AttributeNames.MAPE_K_BACKLOG_LONGEST_TIME);
    long starved = count(span, AttributeNames.MAPE_K_BACKLOG_STARVED);
    boolean isUnusual = age / 2 > longest && (age >= SLOW || (starved > 0 && longest > 0));
    ReconcileHabits habits = habitsOf(span, node);
    long at = Times.bounded(span.endEpochNanos());
    if ((!isUnusual && age < TOO_LONG) || age / 2 <= habits.usual(resourceOf(span), at)) {
      return;
    }
    String function = text(span, AttributeNames.CODE_FUNCTION_NAME);
    Sentence waiting = starved == 1 ? Sentence.RESOURCE_STARVES : Sentence.RESOURCES_STARVE;
    Statement statement =
        Sentence.STUCK_RECONCILE.with(
            controllerOf(span),
            resourceOf(span),
            Duration.ofNanos(age),
            function.isEmpty() ? "" : ", and is in " + function,
            starved > 0 ? waiting.with(starved) : "");
    Confidence confidence = Confidence.LIKELY;
    if (age < MINUTE || age / 2 <= habits.scheduledAt(at - age)) {
      confidence = Confidence.POSSIBLE;
    } else if (starved > 0) {
      confidence = Confidence.VERY_LIKELY;
      groupOf(keyOf(KindNames.STUCK_RECONCILE, span, node), span, now).starvedAt = at;
    }
    report(detect(KindNames.STUCK_RECONCILE, confidence, age, statement, span, node), span, 0, now);
  }

  private static Detection detect(
      String kind, Confidence confidence, long age, Statement statement, Span span, Node node) {
    long end = Times.bounded(span.endEpochNanos());
    List<SpanRef> evidence = new ArrayList<>(List.of(SpanRef.of(span, node.name())));
    span.links().stream().limit(1).forEach(link -> evidence.add(SpanRef.of(link.traceId())));
    long since = Times.bounded(end - age);
    List<Criterion> criteria = List.of(Criterion.of("", nameOf(span), since));
    return new Detection(
        keyOf(kind, span, node), confidence, since, end, statement, evidence, criteria);
  }

  /** One defect often hits many resources. Those that begin together are one incident. */
  private void report(Detection detection, Span span, long keepFor, long now) {
    if (resourceOf(span).isEmpty()) {
      return;
    }
    FindingKey key = detection.findingKey();
    Group group = groupOf(key, span, now);
    group.open.keySet().removeIf(each -> !reporter.isOpen(each));
    boolean isNew = !group.open.containsKey(key);
    Optional<FindingKey> first =
        group.open.entrySet().stream()
            .filter(each -> Math.abs(detection.since() - each.getValue()) < MINUTE)
            .map(Map.Entry::getKey)
            .findFirst();
    if (isNew && group.open.size() >= MAX_FINDINGS_OF_KIND) {
      if (first.filter(reporter::isAlerting).isPresent()) {
        reporter.countDropped(); // its incident has an alert
      } else {
        reporter.fold(detection, Math.max(FindingLog.HOLD, keepFor), now);
      }
      return;
    }

    observations.report(detection, Math.max(FindingLog.HOLD, keepFor), now);
    if (isNew) {
      // Resources that fail together have their controller in common.
      List<Place> controller =
          List.of(new Place(key.mesh(), new Subject.OfResource(controllerOf(span))));
      reporter.topology().dependsOn(key, controller);
      reporter.topology().affects(key, controller);
      group.open.put(key, detection.since());
    }
  }

  private Group groupOf(FindingKey key, Span span, long now) {
    Group group =
        groups.getOrAdd(
            new GroupKey(key.mesh(), controllerOf(span), key.kind()), any -> new Group(), now);
    group.usedAt = now;
    return group;
  }

  /** Neither another controller of the resource nor a late span ends a finding. */
  private boolean observe(String kind, Outcome outcome, Span span, Node node, long now) {
    long end = span.endEpochNanos();
    Predicate<Criterion> isAbout = it -> it.name().equals(nameOf(span)) && end > it.number();
    return observations.add(kind, node, isAbout, outcome, end, now);
  }

  /** A controller that works on other resources would also report the fault of this one. */
  private void observeOthers(Span span, Node node, long now) {
    Predicate<Criterion> isOther =
        it ->
            it.name().startsWith(controllerOf(span) + ": ")
                && !it.name().equals(nameOf(span))
                && !retried.contains(it.name());
    observations.add(node, isOther, Outcome.UNREPORTED, NEVER, now);
  }

  private static String nameOf(Span span) {
    return controllerOf(span) + ": " + resourceOf(span);
  }

  private static FindingKey keyOf(String kind, Span span, Node node) {
    return FindingKey.of(node.mesh(), kind, new Subject.OfResource(resourceOf(span)));
  }

  private static String controllerOf(Span span) {
    return text(span, AttributeNames.MAPE_K_CONTROLLER);
  }

  private static String resourceOf(Span span) {
    return text(span, AttributeNames.MAPE_K_RESOURCE_NAME);
  }

  private static String text(Span span, String key) {
    return Texts.shortened(Attributes.text(span, key), MAX_TEXT);
  }

  /** Returns 0 if the attribute is missing. */
  private static long count(Span span, String key) {
    return (long) Attributes.number(span, key);
  }

  private static long nanos(Span span, String keyOfSeconds) {
    return Times.bounded((long) (Attributes.number(span, keyOfSeconds) * SECOND));
  }
}
