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

/**
 * The alerts for one Alertmanager, in version 2 of its API: one for each incident. Alertmanager
 * expects firing alerts to be resent, so only the latest state of each alert is kept.
 */
final class AlertmanagerOutbox implements Outbox {
  static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  /**
   * An alert expires this long after it was last sent. Long enough for a restart of the backend.
   */
  static final Duration EXPIRY = Duration.ofMinutes(4);

  /** How long an incident fires that ended before it was sent. Exceeds the default group_wait. */
  static final Duration MIN_FIRING_TIME = Duration.ofMinutes(1);

  static final int MAX_RESOLVED = 1_000;

  private final AlertText text;
  private final Clock clock;
  private final Confidence threshold;

  // All by the key of the group.
  private final Map<String, Notification> firing = new LinkedHashMap<>();
  private final Map<String, Notification> resolved = new LinkedHashMap<>();
  private final Set<String> neverSent = new HashSet<>();

  private long changes;
  private long sentChanges;
  private Instant sentAt = Instant.EPOCH;
  private long dropped;

  AlertmanagerOutbox(AlertText text, Clock clock, Confidence threshold) {
    this.text = text;
    this.clock = clock;
    this.threshold = threshold;
  }

  @Override
  public synchronized void add(List<Notification> notifications) {
    for (Notification each : notifications) {
      String key = each.group().key();
      changes += each.event() == Event.CONTINUES ? 0 : 1;
      if (each.event() == Event.BEGAN) {
        neverSent.add(key);
      }
      (each.event().isFiring() ? resolved : firing).remove(key);
      (each.event().isFiring() ? firing : resolved).put(key, each);
    }
    while (resolved.size() > MAX_RESOLVED) {
      String oldest = resolved.keySet().iterator().next();
      resolved.remove(oldest);
      neverSent.remove(oldest);
      dropped++;
    }
  }

  @Override
  public synchronized Optional<Request> next() {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    // The clock may have been set back.
    boolean isResendDue = Duration.between(sentAt, now).abs().compareTo(RESEND_INTERVAL) >= 0;
    if (changes == sentChanges && (firing.isEmpty() || !isResendDue)) {
      return Optional.empty();
    }
    // Two incidents may have the same labels. The firing one wins.
    Map<Map<String, String>, ObjectNode> alerts = new LinkedHashMap<>();
    resolved.forEach((key, each) -> put(alerts, each.group(), now, end(key, each, now)));
    firing.values().forEach(each -> put(alerts, each.group(), now, now.plus(EXPIRY)));
    ArrayNode body = JsonNodeFactory.instance.arrayNode().addAll(alerts.values());
    Sent sent = new Sent(changes, now, Set.copyOf(firing.keySet()), Map.copyOf(resolved));
    return Optional.of(new Request(body.toString(), () -> complete(sent)));
  }

  private record Sent(
      long changes, Instant at, Set<String> firing, Map<String, Notification> resolved) {}

  /** Alertmanager sends no notification for an alert that is already resolved when it arrives. */
  private Instant end(String key, Notification notification, Instant now) {
    return notification.event() == Event.ENDED && neverSent.contains(key)
        ? now.plus(MIN_FIRING_TIME)
        : now;
  }

  private void put(
      Map<Map<String, String>, ObjectNode> alerts, AlertGroup group, Instant now, Instant end) {
    // No label has the incident's id, which a later run may reuse. None has the confidence either:
    // labels are fixed, so a route on it would miss a rise.
    Map<String, String> labels = new LinkedHashMap<>(group.first().labels());
    labels.keySet().removeAll(Set.of("incident", "confidence"));
    labels.put("min_confidence", threshold.text());
    Instant since = Instant.ofEpochMilli(group.first().finding().report().since() / 1_000_000);
    Finding headline = group.headline();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    labels.forEach(json.putObject("labels")::put);
    json.set("annotations", text.annotations(headline));
    // A node's clock may be ahead, and Alertmanager refuses an end before the start.
    json.put("startsAt", Collections.min(List.of(since, now)).toString());
    json.put("endsAt", end.toString()).put("generatorURL", text.link(headline.incident()));
    alerts.put(labels, json);
  }

  private synchronized void complete(Sent sent) {
    sentChanges = sent.changes();
    sentAt = sent.at();
    neverSent.removeAll(sent.firing());
    sent.resolved()
        .forEach(
            (key, notification) -> {
              if (resolved.remove(key, notification)) {
                neverSent.remove(key);
              }
            });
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
