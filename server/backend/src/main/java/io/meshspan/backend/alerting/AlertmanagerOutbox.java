package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.alerting.Notification.Event;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The alerts for one Alertmanager, in version 2 of its API: one for each incident. Alertmanager
 * expects alerts to be resent, also resolved ones, so only the latest state of each alert is kept.
 */
final class AlertmanagerOutbox implements Outbox {
  static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  /**
   * An alert expires this long after it was last sent. Long enough for a restart of the backend.
   */
  static final Duration EXPIRY = Duration.ofMinutes(4);

  /** How long an incident fires that ended before it was sent. Exceeds the default group_wait. */
  static final Duration MIN_FIRING_TIME = Duration.ofMinutes(1);

  /**
   * How long a resolved alert is resent. Alertmanager ignores an end that is still in its future,
   * as it is if this backend's clock is ahead.
   */
  static final Duration RESEND_RESOLVED_FOR = Duration.ofMinutes(5);

  static final int MAX_RESOLVED = 1_000;

  private final AlertText text;
  private final Clock clock;
  private final Confidence threshold;

  // All by the key of the group and its severity.
  private final Map<String, Notification> firing = new LinkedHashMap<>();
  private final Map<String, Notification> resolved = new LinkedHashMap<>();
  private final Map<String, Ending> accepted = new LinkedHashMap<>();
  private final Set<String> neverSent = new HashSet<>();

  private long changes;
  private long sentChanges;
  private Instant sentAt = Instant.EPOCH;
  private long dropped;

  /** A resolved alert as it was first sent. Its end stays the same when it is resent. */
  private record Ending(Notification notification, Instant end, Instant sentAt) {}

  AlertmanagerOutbox(AlertText text, Clock clock, Confidence threshold) {
    this.text = text;
    this.clock = clock;
    this.threshold = threshold;
  }

  @Override
  public synchronized void add(List<Notification> notifications) {
    for (Notification each : notifications) {
      // Labels are an alert's identity, so another severity is another alert.
      each.beforeEscalation()
          .ifPresent(lower -> add(new Notification(Event.ESCALATED, lower, each.fields())));
      add(each);
    }
    while (resolved.size() > MAX_RESOLVED) {
      String oldest = resolved.keySet().iterator().next();
      resolved.remove(oldest);
      neverSent.remove(oldest);
      dropped++;
    }
  }

  private void add(Notification notification) {
    Event event = notification.event();
    String key = notification.group().key() + " " + notification.group().severity();
    changes += event == Event.CONTINUES ? 0 : 1;
    if (event == Event.BEGAN || notification.beforeEscalation().isPresent()) {
      neverSent.add(key);
    }
    accepted.remove(key);
    (event.isFiring() ? resolved : firing).remove(key);
    (event.isFiring() ? firing : resolved).put(key, notification);
  }

  @Override
  public synchronized Optional<Request> next() {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    // The clock may have been set back.
    boolean isResendDue = Duration.between(sentAt, now).abs().compareTo(RESEND_INTERVAL) >= 0;
    accepted
        .values()
        .removeIf(
            each -> Duration.between(each.sentAt(), now).abs().compareTo(RESEND_RESOLVED_FOR) > 0);
    if (changes == sentChanges && (!isResendDue || (firing.isEmpty() && accepted.isEmpty()))) {
      return Optional.empty();
    }
    Map<String, Ending> endings = new LinkedHashMap<>();
    resolved.forEach((key, each) -> endings.put(key, new Ending(each, end(key, each, now), now)));
    // Two incidents may have the same labels. The firing one wins, or else the later one.
    Map<Map<String, String>, ObjectNode> alerts = new LinkedHashMap<>();
    Stream.concat(accepted.values().stream(), endings.values().stream())
        .forEach(each -> put(alerts, each.notification(), each.sentAt(), each.end()));
    firing.values().forEach(each -> put(alerts, each, now, now.plus(EXPIRY)));
    ArrayNode body = JsonNodeFactory.instance.arrayNode().addAll(alerts.values());
    Sent sent = new Sent(changes, now, Set.copyOf(firing.keySet()), endings);
    return Optional.of(new Request(body.toString(), () -> complete(sent)));
  }

  private record Sent(long changes, Instant at, Set<String> firing, Map<String, Ending> resolved) {}

  private Instant end(String key, Notification notification, Instant now) {
    if (notification.event() == Event.ENDED && neverSent.contains(key)) {
      // Alertmanager sends no notification for an alert that is already resolved when it arrives.
      return now.plus(MIN_FIRING_TIME);
    }
    long until = notification.group().headline().until().orElse(Long.MAX_VALUE);
    return Collections.min(List.of(Instant.ofEpochMilli(until / 1_000_000), now));
  }

  private void put(
      Map<Map<String, String>, ObjectNode> alerts,
      Notification notification,
      Instant now,
      Instant end) {
    AlertGroup group = notification.group();
    // No label has the incident's id, which a later run may reuse. None has the confidence either:
    // labels are fixed, so a route on it would miss a rise.
    Map<String, String> labels = new LinkedHashMap<>(group.first().labels());
    labels.keySet().removeAll(Set.of("incident", "confidence"));
    labels.put("min_confidence", threshold.text());
    group.severity().ifPresent(each -> labels.put("severity", each.label()));
    Instant since = Instant.ofEpochMilli(group.first().finding().report().since() / 1_000_000);
    Finding root = notification.fields().incident().root();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    labels.forEach(json.putObject("labels")::put);
    json.set("annotations", text.annotations(root, notification));
    // A node's clock may be ahead, and Alertmanager refuses an end before the start.
    json.put("startsAt", Collections.min(List.of(since, now, end)).toString());
    json.put("endsAt", end.toString()).put("generatorURL", text.link(root.incident()));
    alerts.put(labels, json);
  }

  private synchronized void complete(Sent sent) {
    sentChanges = sent.changes();
    sentAt = sent.at();
    neverSent.removeAll(sent.firing());
    sent.resolved()
        .forEach(
            (key, ending) -> {
              if (resolved.remove(key, ending.notification())) {
                neverSent.remove(key);
                accepted.put(key, ending);
              }
            });
    while (accepted.size() > MAX_RESOLVED) {
      accepted.remove(accepted.keySet().iterator().next());
    }
  }

  @Override
  public synchronized int pending() {
    return resolved.size() + (int) firing.keySet().stream().filter(neverSent::contains).count();
  }

  @Override
  public synchronized long dropped() {
    return dropped;
  }
}
