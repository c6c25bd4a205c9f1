package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.Report;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts an incident when it begins and when it ends, in version 4 of the payload of Alertmanager's
 * webhooks. Sends in order, on a thread of its own, and retries for about a minute.
 */
public final class Webhook implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
  private static final int ATTEMPTS = 7;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final URI url;
  private final FindingKinds kinds;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
  private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(1_000);
  private final Set<Long> firing = new HashSet<>();
  private final Thread sender = new Thread(this::sendAll, "meshspan-webhook");

  public Webhook(URI url, FindingKinds kinds, List<Finding> restored) {
    this.url = url;
    this.kinds = kinds;
    restored.stream().filter(Finding::isOpen).forEach(each -> firing.add(each.incident()));
    sender.setDaemon(true);
    sender.start();
  }

  /** Called by one thread. */
  public void update(List<Finding> changed, List<Finding> all) {
    for (Finding each : changed) {
      // A consequence can be found before its cause, and then leaves its own incident.
      if (each.incident() != each.id() && firing.remove(each.id())) {
        post(each.id(), List.of(each), false);
      }
    }
    for (long id : changed.stream().map(Finding::incident).distinct().toList()) {
      List<Finding> findings = all.stream().filter(each -> each.incident() == id).toList();
      boolean isOpen = findings.stream().anyMatch(Finding::isOpen);
      if (!isOpen || firing.add(id)) {
        post(id, findings, isOpen);
      }
      if (!isOpen) {
        firing.remove(id);
      }
    }
  }

  private void post(long incident, List<Finding> findings, boolean isFiring) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("version", "4").put("groupKey", "meshspan:" + incident).put("truncatedAlerts", 0);
    json.put("status", status(isFiring)).put("receiver", "meshspan").put("externalURL", "");
    ObjectNode labels =
        json.putObject("groupLabels")
            .put("alertname", "MeshspanFinding")
            .put("incident", Long.toString(incident));
    json.set("commonLabels", labels);
    json.putObject("commonAnnotations");
    ArrayNode alerts = json.putArray("alerts");
    for (Finding each : findings) {
      Report report = each.report();
      ObjectNode alert = alerts.addObject().put("status", status(isFiring && each.isOpen()));
      alert.set(
          "labels",
          labels
              .deepCopy()
              .put("kind", report.kind())
              .put("subjects", String.join(",", report.subjectTexts()))
              .put("confidence", report.confidence().text()));
      alert
          .putObject("annotations")
          .put("summary", report.sentence())
          .put("description", kinds.get(report.kind()).check());
      alert.put("startsAt", FindingJson.time(report.since()));
      alert.put(
          "endsAt",
          each.isOpen() ? "0001-01-01T00:00:00Z" : FindingJson.time(each.until().getAsLong()));
      alert.put("generatorURL", "").put("fingerprint", "%016x".formatted(each.id()));
    }
    if (!queue.offer(json.toString())) {
      LOG.warn(
          "Incident {} is not sent: too many wait for the webhook at {}", incident, url.getHost());
    }
  }

  private static String status(boolean isFiring) {
    return isFiring ? "firing" : "resolved";
  }

  private void sendAll() {
    try {
      while (true) {
        send(queue.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(String body) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(url)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    for (int attempt = 1; ; attempt++) {
      String failure;
      boolean mayRetry = attempt < ATTEMPTS;
      try {
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status / 100 == 2) {
          return;
        }
        failure = "status " + status;
        mayRetry &= status >= 500 || status == 429;
      } catch (IOException e) {
        failure = "no response";
      }
      if (!mayRetry) {
        // Only the host: the path of a webhook is often its secret.
        LOG.warn(
            "The webhook at {} did not take an incident ({}); check --webhook",
            url.getHost(),
            failure);
        return;
      }
      TimeUnit.SECONDS.sleep(1L << (attempt - 1));
    }
  }

  @Override
  public void close() {
    sender.interrupt();
  }
}
