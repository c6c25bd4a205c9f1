package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_CERTIFICATE_LIFETIME;
import static io.meshspan.model.names.AttributeNames.MESH_CERTIFICATE_REMAINING;
import static io.meshspan.model.names.AttributeNames.MESH_CERTIFICATE_SUBJECT;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds {@code expiring-certificate}, and knows when each node's certificate has expired. */
public final class Certificates {

  /** Automatic renewals usually come with a third of the lifetime left, so half of that is late. */
  private static final int WARNING_PART = 6;

  /** Only programs renew certificates this short-lived, and some do so with a tenth left. */
  private static final long SHORT_LIFETIME = 7 * DAY;

  private static final int ALERT_PART_OF_SHORT = 20;

  /** A warning lasts for days, so it is not worded anew in each evaluation. */
  private static final long REPORT_INTERVAL = 5 * SECOND;

  /** Bounds the date that a malformed span can give. */
  private static final double MAX_AGE_SECONDS = 1e9;

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Reporter reporter;
  private final NodeChecks checks;
  private final SustainedFindings expiring;

  /** The latest status of each node whose certificate expires soon. */
  private final Map<Node, ReceivedSpan> statuses = new LinkedHashMap<>();

  private long reportedAt = NEVER;

  public Certificates(Nodes nodes, Reporter reporter) {
    this.checks = new NodeChecks(nodes, reporter);
    this.reporter = reporter;
    this.expiring = new SustainedFindings(reporter);
  }

  public void onStatus(Span span, Node node, long now) {
    ReceivedSpan status = new ReceivedSpan(node, span, now);
    long lifetime = status.count(MESH_CERTIFICATE_LIFETIME);
    double remaining = Attributes.number(span, MESH_CERTIFICATE_REMAINING);
    double warning =
        reporter.limits(node.findingKey(KindNames.EXPIRING_CERTIFICATE)).value(Limit.THRESHOLD);
    if (remaining > -MAX_AGE_SECONDS
        && remaining < Math.min(warning, (double) lifetime / WARNING_PART)) {
      statuses.put(node, status);
      reportedAt = NEVER;
    } else if (remaining > 0) {
      reportedAt = statuses.remove(node) == null ? reportedAt : NEVER;
      reporter.answer(node.findingKey(KindNames.EXPIRING_CERTIFICATE), Health.recovered(now), now);
    }
  }

  /** A node that restarts with the same certificate keeps its finding. */
  public void evaluate(long now) {
    if (Math.abs(now - reportedAt) < REPORT_INTERVAL) {
      return;
    }
    reportedAt = now;
    statuses.values().removeIf(each -> each.node().isRetired() || now - each.at() > 5 * MINUTE);
    statuses.values().forEach(status -> report(status, now));
    expiring.forgetUnseen();
    checks.verify(KindNames.EXPIRING_CERTIFICATE, statuses, (open, any) -> Health.UNKNOWN, now);
  }

  private void report(ReceivedSpan status, long now) {
    String subject = Brokers.nameIn(status.span(), MESH_CERTIFICATE_SUBJECT);
    Statement statement =
        (hasExpired(status, now) ? Sentence.CERTIFICATE_EXPIRED : Sentence.CERTIFICATE_EXPIRES)
            .with(status.node(), subject.isEmpty() ? "" : " (" + subject + ")", dateOf(status));
    long end = status.span().endEpochNanos();
    long lifetime = status.nanos(MESH_CERTIFICATE_LIFETIME);
    boolean mayBeOnTime =
        lifetime <= SHORT_LIFETIME
            && remainingNanos(status) - (now - status.at()) > lifetime / ALERT_PART_OF_SHORT;
    expiring.accept(
        new Detection(
            status.node().findingKey(KindNames.EXPIRING_CERTIFICATE),
            mayBeOnTime ? Confidence.POSSIBLE : Confidence.CERTAIN,
            end,
            end + now - status.at(),
            statement,
            List.of(status.ref())),
        0,
        now);
  }

  /** The date at which a node's certificate has expired, if the node itself says so. */
  Optional<String> expiryOf(MeshId mesh, String name, long now) {
    return statuses.values().stream()
        .filter(each -> each.node().mesh().equals(mesh) && each.node().name().equals(name))
        .filter(each -> hasExpired(each, now))
        .map(Certificates::dateOf)
        .findFirst();
  }

  private static boolean hasExpired(ReceivedSpan status, long now) {
    return remainingNanos(status) <= now - status.at();
  }

  private static String dateOf(ReceivedSpan status) {
    // The half second undoes rounding, since a certificate expires at a whole second.
    return DATE.format(
        Instant.EPOCH
            .plusNanos(status.span().endEpochNanos())
            .plusNanos(remainingNanos(status) + SECOND / 2));
  }

  private static long remainingNanos(ReceivedSpan status) {
    return (long) (Attributes.number(status.span(), MESH_CERTIFICATE_REMAINING) * SECOND);
  }
}
