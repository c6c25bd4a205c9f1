package io.meshspan.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.remote.RemoteBackend;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The response of {@code /api/meshspan/export}: OTLP JSON, a trace on each line. */
final class ExportStream extends InputStream {
  private final RemoteBackend backend;
  private final InputStream body;
  private long traces;

  private ExportStream(RemoteBackend backend, InputStream body) {
    this.backend = backend;
    this.body = body;
  }

  /** Returns empty if the backend has no such route, as Jaeger has not. */
  static Optional<ExportStream> open(RemoteBackend backend, ExportSelection selection)
      throws IOException {
    HttpResponse<InputStream> response =
        backend.download(
            "/api/meshspan/export?start="
                + ChronoUnit.NANOS.between(Instant.EPOCH, selection.from())
                + "&end="
                + ChronoUnit.NANOS.between(Instant.EPOCH, selection.to())
                + "&limit="
                + selection.limit()
                + selection
                    .service()
                    .map(name -> "&service=" + URLEncoder.encode(name, UTF_8))
                    .orElse(""));
    if (response.statusCode() == 200
        && response.headers().allValues("content-type").contains("application/jsonl")) {
      return Optional.of(new ExportStream(backend, response.body()));
    }
    try (InputStream body = response.body()) {
      StoreErrors.check(backend, response, body);
    }
    return Optional.empty();
  }

  /** The number of whole traces that were read. */
  long traces() {
    return traces;
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  /** Throws {@link UserErrorException}, so that a failed read is not taken for a failed write. */
  @Override
  public int read(byte[] bytes, int offset, int length) {
    try {
      int count = body.read(bytes, offset, length);
      for (int i = 0; i < count; i++) {
        traces += bytes[offset + i] == '\n' ? 1 : 0;
      }
      return count;
    } catch (IOException e) {
      throw new UserErrorException(
          "the export is incomplete: "
              + backend
              + " stopped after "
              + traces
              + " traces; see its log, and export again",
          e);
    }
  }

  @Override
  public void close() throws IOException {
    body.close();
  }
}
