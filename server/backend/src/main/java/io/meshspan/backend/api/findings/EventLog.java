package io.meshspan.backend.api.findings;

import io.meshspan.diagnosis.finding.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The latest event of each finding, from which a client catches up. Not thread-safe.
 *
 * <p>An event's id is {@code RUN-SEQUENCE-FLOOR}. Within one run of the backend, the sequence
 * number identifies the events that a client has missed. After a restart the floor is used: the
 * client has seen the end of each finding with a lower id. Nothing is stored, but events may
 * repeat.
 */
final class EventLog {
  private static final Pattern ID = Pattern.compile("([0-9a-f]{8})-(\\d{1,18})-(\\d{1,18})");

  /** How many events are kept for findings that are no longer listed, such as withdrawn ones. */
  private static final int MAX_UNLISTED = 1_000;

  private final String run = "%08x".formatted(ThreadLocalRandom.current().nextInt());
  private final Map<Long, Event> latest = new LinkedHashMap<>(); // in the order of their sequence
  private final long restoredEvents;
  private long sequence;
  private long floor = 1;

  /**
   * A finding that began, changed or ended.
   *
   * @param meshes those that its incident has or had findings in
   */
  record Event(
      long sequence, long floor, Finding finding, Optional<String> silence, Set<String> meshes) {}

  /**
   * @param restored the findings of earlier runs
   */
  EventLog(List<Finding> restored, Map<Long, String> silencedBy) {
    this.restoredEvents = update(restored, silencedBy).size();
  }

  /** Compares the current findings with the log, and returns the new events. */
  List<Event> update(List<Finding> findings, Map<Long, String> silencedBy) {
    List<Event> events = new ArrayList<>();
    Set<Long> present = new HashSet<>();
    Map<Long, Set<String>> meshesByIncident =
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    Finding::incident,
                    Collectors.mapping(each -> each.report().mesh().name(), Collectors.toSet())));
    for (Finding each : findings) {
      present.add(each.id());
      Optional<String> silence = Optional.ofNullable(silencedBy.get(each.id()));
      Event old = latest.get(each.id());
      Set<String> meshes = new HashSet<>(old == null ? Set.of() : old.meshes());
      boolean hasSpread = meshes.addAll(meshesByIncident.get(each.incident()));
      if (old != null && !hasSpread && !hasChanged(old, each, silence)) {
        latest.put(each.id(), new Event(old.sequence(), old.floor(), each, silence, meshes));
      } else {
        Event event = new Event(++sequence, Math.min(floor, each.id()), each, silence, meshes);
        latest.remove(each.id());
        latest.put(each.id(), event);
        events.add(event);
      }
    }
    Iterator<Long> oldestFirst = latest.keySet().iterator();
    while (latest.size() > present.size() + MAX_UNLISTED) {
      if (!present.contains(oldestFirst.next())) {
        oldestFirst.remove();
      }
    }
    floor =
        findings.stream()
            .filter(Finding::isOpen)
            .mapToLong(Finding::id)
            .min()
            .orElse(present.stream().mapToLong(Long::longValue).max().orElse(0) + 1);
    return events;
  }

  /** Ignores the figures in a finding's text, which change constantly. */
  private static boolean hasChanged(Event old, Finding now, Optional<String> silence) {
    Finding before = old.finding();
    return !before.until().equals(now.until())
        || before.isWithdrawn() != now.isWithdrawn()
        || !before.noDataSince().equals(now.noDataSince())
        || !before.report().findingKey().equals(now.report().findingKey())
        || before.report().confidence() != now.report().confidence()
        || before.evidenceNoteCount() < now.evidenceNoteCount()
        || !before.culprits().containsAll(now.culprits())
        || before.incident() != now.incident()
        || !before.cause().equals(now.cause())
        || (now.isOpen() && !old.silence().equals(silence));
  }

  /**
   * Returns the events that a client has missed, or the open findings for a new client.
   *
   * @param lastEventId "" or anything unknown for a new client
   */
  List<Event> after(String lastEventId) {
    Matcher id = ID.matcher(lastEventId.strip());
    Predicate<Event> isMissed = event -> event.finding().isOpen();
    if (id.matches() && id.group(1).equals(run)) {
      long seen = Long.parseLong(id.group(2));
      isMissed = event -> event.sequence() > seen;
    } else if (id.matches()) {
      long known = Long.parseLong(id.group(3));
      isMissed =
          isMissed.or(event -> event.finding().id() >= known || event.sequence() > restoredEvents);
    }
    return latest.values().stream().filter(isMissed).toList();
  }

  String id(Event event) {
    return run + "-" + event.sequence() + "-" + event.floor();
  }

  /** The id of a client that has all events. */
  String currentId() {
    return run + "-" + sequence + "-" + floor;
  }
}
