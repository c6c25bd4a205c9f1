package io.meshspan.cli.check;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Finds the span by trace id, at a path that Jaeger, Tempo and Meshspan share. */
final class TraceLookup {
  /** Some backends write spans in batches, and show them later. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final long PAUSE_MILLIS = 250;

  private final CheckTarget target;
  private final URI query;

  TraceLookup(CheckTarget target, URI query) {
    this.target = target;
    this.query = query;
  }

  CheckStep find(ProbeSpan span) throws FailedStepException {
    URI trace =
        URI.create(query.toString().replaceAll("/+$", "") + "/api/traces/" + span.traceId());
    HttpExport http = new HttpExport(target);
    long start = System.nanoTime();
    int status = 0;
    try {
      while (System.nanoTime() - start < TIMEOUT.toNanos()) {
        HttpResponse<byte[]> response = http.get(trace);
        status = response.statusCode();
        if (status == 200
            && new String(response.body(), StandardCharsets.UTF_8).contains(ProbeSpan.SERVICE)) {
          long millis = (System.nanoTime() - start) / 1_000_000;
          return CheckStep.ok("query", "span found at %s after %d ms".formatted(query, millis));
        }
        if (status == 401) {
          throw new FailedStepException(
              "query", query + " rejects the token: both addresses need the one in --token-file");
        }
        if (status == 403 && target.token().isPresent()) {
          throw new FailedStepException(
              "query",
              query + " denies reading: --query needs a token that may both send and read");
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (IOException e) {
      throw new FailedStepException(
          "query", "no response from " + query + ": check the address of the query API");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new FailedStepException(
        "query",
        "no span at %s within %d s (status %d): check that it belongs to the same backend"
            .formatted(query, TIMEOUT.toSeconds(), status));
  }
}
