package io.meshspan.diagnosis.incident.silence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StoredJson;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The silences of a backend. Thread-safe; readers never wait for the store. */
public final class Silences {
  /** Stands for the id of a silence if the settings switch a finding's alerts off. */
  public static final String SETTINGS = "settings";

  static final int MAX_SILENCES = 1_000;
  private static final int MAX_COMMENT = 1_000;
  private static final Duration MAX_DURATION = Duration.ofDays(366);

  /** How long a consequence may outlast its silenced cause before it counts as a fault itself. */
  private static final long AFTERMATH = Duration.ofMinutes(1).toNanos();

  /** What begins further from the start of a silenced finding was not expected with it. */
  private static final long PROMPT = Duration.ofMinutes(1).toNanos();

  private final Clock clock;
  private final SilenceStore store;
  private final SettingsSource settings;

  public Silences(Clock clock, SilenceStore store) {
    this(clock, store, DiagnosisSettings.DEFAULTS);
  }

  private Silences(Clock clock, SilenceStore store, SettingsSource settings) {
    this.clock = clock;
    this.store = store;
    this.settings = settings;
  }

  /** Applies the operator's severities, and mutes what the settings switch off. */
  public Silences with(SettingsSource source) {
    return new Silences(clock, store, source);
  }

  /**
   * Reads the silences of an earlier run.
   *
   * @param path keeps silences across restarts
   */
  public static Silences open(Clock clock, Optional<Path> path) {
    return new Silences(clock, new LocalSilences(clock, path));
  }

  /** The silences that have not ended, oldest first. */
  public List<Silence> active() {
    Instant now = clock.instant();
    return store.all().stream().filter(each -> each.until().isAfter(now)).toList();
  }

  /** The active silences in the form of the API. */
  public ObjectNode toJson() {
    return StoredJson.write(new LocalSilences.Content(active()));
  }

  /**
   * Adds a silence that begins now.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public synchronized Silence add(
      FindingMatcher matcher, Instant until, String comment, String createdBy) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    if (!until.isAfter(now)) {
      throw new IllegalArgumentException(
          "the silence would end at " + until + ", but it is " + now + "; specify a later end");
    }
    if (until.isAfter(now.plus(MAX_DURATION))) {
      throw new IllegalArgumentException(
          "a silence lasts at most a year; to leave out a kind or service for good, use --diagnosis-settings");
    }
    if (comment.length() > MAX_COMMENT) {
      throw new IllegalArgumentException(
          "the comment is longer than " + MAX_COMMENT + " characters; shorten it");
    }
    if (active().size() >= MAX_SILENCES) {
      throw new IllegalArgumentException(
          "there are " + MAX_SILENCES + " silences; remove some, or use * in a subject");
    }
    Silence silence = new Silence(newId(), matcher, until, comment, now, createdBy);
    store.add(silence);
    return silence;
  }

  /** Random, so that an id from before a restart never removes another silence. */
  private String newId() {
    String id = "%08x".formatted(ThreadLocalRandom.current().nextInt());
    return store.all().stream().anyMatch(each -> each.id().equals(id)) ? newId() : id;
  }

  /** Ends a silence; empty if no active one has this id. */
  public synchronized Optional<Silence> remove(String id) {
    store.refresh();
    Optional<Silence> found = active().stream().filter(each -> each.id().equals(id)).findFirst();
    found.ifPresent(store::remove);
    return found;
  }

  /**
   * Returns the id of the muting silence for each muted finding's id. A silence mutes the findings
   * that it names and their expected consequences, unless they ended before it was created.
   *
   * @param findings must include their causes
   */
  public Map<Long, String> silencedBy(List<Finding> findings) {
    RuleSettings rules = settings.current().rules();
    Map<Long, String> silenced = new HashMap<>();
    findings.stream()
        .filter(each -> rules.mutes(each.report().findingKey()))
        .forEach(each -> silenced.put(each.id(), SETTINGS));
    List<Silence> active = active();
    if (active.isEmpty()) {
      return silenced;
    }
    Map<Long, Finding> byId = new HashMap<>();
    findings.forEach(each -> byId.put(each.id(), each));
    IncidentDescriber describer = new IncidentDescriber(rules.registered(), rules, Set.of());
    FindingKinds kinds = rules.registered().with(rules.ownKinds());
    long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
    for (Finding each : findings) {
      long end = each.until().orElse(now);
      // Late spans reveal a fault after its end.
      Instant lastActive = Instant.EPOCH.plusNanos(Math.max(end, each.foundAt()));
      List<Silence> inTime =
          active.stream()
              .filter(silence -> each.isOpen() || !silence.createdAt().isAfter(lastActive))
              .toList();
      Stream.iterate(each, Objects::nonNull, it -> mutingCause(it, byId, kinds))
          .limit(byId.size())
          .filter(cause -> cause.until().orElse(end) >= end - AFTERMATH)
          .filter(cause -> Math.abs(each.report().since() - cause.report().since()) <= PROMPT)
          .filter(cause -> describer.severityOf(each).compareTo(describer.severityOf(cause)) <= 0)
          .flatMap(cause -> naming(cause.report().findingKey(), inTime).stream())
          .findFirst()
          .ifPresent(silence -> silenced.put(each.id(), silence.id()));
    }
    return silenced;
  }

  /**
   * Returns the cause whose silence also mutes a finding, or null. A fault of another subject may
   * only coincide with it, so that needs a silence of its own.
   */
  private static Finding mutingCause(Finding finding, Map<Long, Finding> byId, FindingKinds kinds) {
    Finding cause = byId.get(finding.cause().orElse(0));
    if (cause == null) {
      return null;
    }
    FindingKey own = finding.report().findingKey().stable();
    FindingKey other = cause.report().findingKey().stable();
    boolean isSymptom =
        kinds.get(own.kind()).role() == Role.HARM && !own.kind().equals(other.kind());
    boolean isSameSubject =
        own.subjects().equals(other.subjects())
            || own.nodes().anyMatch(other.nodes().toList()::contains);
    return own.mesh().equals(other.mesh()) && (isSymptom || isSameSubject) ? cause : null;
  }

  /** A finding about several nodes, such as a partition, needs a silence for each of them. */
  private static Optional<Silence> naming(FindingKey key, List<Silence> silences) {
    Optional<Silence> first = silences.stream().filter(it -> it.matcher().test(key)).findFirst();
    boolean isOfNodes = key.subjects().stream().allMatch(Subject.OfNode.class::isInstance);
    Stream<FindingKey> parts =
        key.subjects().stream().map(each -> FindingKey.of(key.mesh(), key.kind(), each));
    return first.filter(
        any ->
            !isOfNodes
                || parts.allMatch(
                    part -> silences.stream().anyMatch(it -> it.matcher().test(part))));
  }
}
