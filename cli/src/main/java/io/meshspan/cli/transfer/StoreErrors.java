package io.meshspan.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.remote.RemoteBackend;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;

/** Ends an export whose backend cannot read all of its store. A file cannot say what it lacks. */
final class StoreErrors {
  private static final String PARTIAL = "partial; ";
  private static final int MAX_REASON_BYTES = 1_000;

  private StoreErrors() {}

  /** Throws {@link UserErrorException} for a missing shard or status 503, else reads nothing. */
  static void check(RemoteBackend backend, HttpResponse<?> response, InputStream body)
      throws IOException {
    for (String warning : response.headers().allValues("meshspan-warning")) {
      if (warning.startsWith(PARTIAL)) {
        throw tryLater(backend, warning.substring(PARTIAL.length()));
      }
    }
    if (response.statusCode() == 503) {
      throw tryLater(backend, new String(body.readNBytes(MAX_REASON_BYTES), UTF_8).strip());
    }
  }

  private static UserErrorException tryLater(RemoteBackend backend, String reason) {
    return new UserErrorException(
        backend + " cannot read all of its spans now; export again later: " + reason);
  }
}
