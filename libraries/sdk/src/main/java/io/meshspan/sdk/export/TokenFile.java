package io.meshspan.sdk.export;

import io.meshspan.log.text.TextFile;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * A bearer token in a file. The file is read for each request, so a retry has the newest token.
 * While the file is missing or invalid, the last token stays in use. Thread-safe.
 */
public final class TokenFile {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final long MAX_BYTES = 1 << 20;
  // The syntax of RFC 6750 §2.1.
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{1,4096}=*");
  private static final int MIN_SECRET_LENGTH = 16;

  private final Path file;
  private Map<String, String> headers = Map.of();
  private String loggedProblem = "";

  /** The file need not exist yet. */
  public TokenFile(Path file) {
    this.file = file;
  }

  /** The header with the token; none until one was read. Logs a problem once, and never throws. */
  public synchronized Map<String, String> headers() {
    try {
      headers = Map.of("Authorization", "Bearer " + read());
      loggedProblem = "";
    } catch (NoSuchFileException e) {
      warn("it does not exist; create it, or correct the path (usually in MESHSPAN_TOKEN_FILE)");
    } catch (AccessDeniedException e) {
      warn("this process may not read it; correct its owner or permissions");
    } catch (IOException | RuntimeException e) {
      warn(String.valueOf(e.getMessage()).replace(file + ": ", ""));
    }
    return headers;
  }

  private String read() throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    if (!attributes.isRegularFile() || attributes.size() > MAX_BYTES) { // a pipe could block
      throw new IOException("it is not a regular file of at most 1 MiB; correct the path");
    }
    String token =
        TextFile.readSettings(file)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .findFirst()
            .orElse("");
    if (!TOKEN.matcher(token).matches()) {
      throw new IOException(
          "it does not begin with a token; write one in a line, of letters, digits and -._~+/");
    }
    return token;
  }

  private void warn(String problem) {
    if (!problem.equals(loggedProblem)) {
      loggedProblem = problem;
      LOGGER.warning(
          String.format(
              "The token file %s cannot be used: %s. Until then, requests have %s.",
              shownPath(), problem, headers.isEmpty() ? "no token" : "the last token"));
    }
  }

  /** Somebody may have set the token in place of its file. */
  private String shownPath() {
    String path = file.toString();
    boolean mayBeToken =
        !file.isAbsolute()
            && path.length() >= MIN_SECRET_LENGTH
            && TOKEN.matcher(path).matches()
            && !Files.exists(file.getName(0));
    return mayBeToken
        ? "(not shown: its name looks like a token)"
        : file.toAbsolutePath().toString();
  }

  /**
   * Replaces an OTLP exporter by one that sends the token, and shuts the original down. Returns any
   * other exporter as it is, with a warning.
   */
  public SpanExporter addTo(SpanExporter exporter) {
    // toBuilder() restores the default retry policy where retries were turned off.
    RetryPolicy retries =
        exporter.toString().contains("retryPolicy=") ? RetryPolicy.getDefault() : null;
    SpanExporter withToken;
    if (exporter instanceof OtlpHttpSpanExporter http) {
      withToken = http.toBuilder().setHeaders(this::headers).setRetryPolicy(retries).build();
    } else if (exporter instanceof OtlpGrpcSpanExporter grpc) {
      withToken = grpc.toBuilder().setHeaders(this::headers).setRetryPolicy(retries).build();
    } else {
      LOGGER.warning(
          "The token file has no effect on the exporter "
              + exporter.getClass().getName()
              + ". Set the token in that exporter's headers instead.");
      return exporter;
    }
    exporter.shutdown();
    return withToken;
  }
}
