package io.meshspan.backend.alerting;

import io.meshspan.diagnosis.finding.Confidence;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The receivers of alerts.
 *
 * @param webhookConfidence the minimum confidence of findings that are posted to the webhook
 * @param alertmanagerConfidences an incident has one alert for each of these that it has reached
 * @param externalUrl of the page, for links; empty for the address that the backend listens on
 */
public record AlertingConfig(
    Optional<AlertTarget> webhook,
    Confidence webhookConfidence,
    List<AlertTarget> alertmanagers,
    Set<Confidence> alertmanagerConfidences,
    Optional<URI> externalUrl) {
  public AlertingConfig {
    alertmanagers = List.copyOf(alertmanagers);
    alertmanagerConfidences = Set.copyOf(alertmanagerConfidences);
  }

  /** No receivers. */
  public static AlertingConfig none() {
    return new AlertingConfig(
        Optional.empty(),
        Confidence.LIKELY,
        List.of(),
        Set.of(Confidence.LIKELY),
        Optional.empty());
  }

  /**
   * The URL at which others open the web UI, without a trailing slash. One without a path gets the
   * base path.
   */
  public String pageUrl(URI own) {
    URI url = externalUrl.orElse(own);
    return (url.getPath().length() > 1 ? url : url.resolve(own.getPath()))
        .toString()
        .replaceAll("/+$", "");
  }
}
