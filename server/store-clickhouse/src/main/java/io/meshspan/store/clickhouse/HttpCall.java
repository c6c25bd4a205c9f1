package io.meshspan.store.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** One HTTP request to a server. Only {@link #abort} may be called by other threads. */
final class HttpCall {
  private static final int CONNECT_MILLIS = 5_000;
  private static final int MAX_ERROR_BYTES = 8_192;

  private final URI server;
  private final ClickHouseOptions options;
  private final Optional<SSLSocketFactory> sockets;
  private final Map<String, String> arguments = new LinkedHashMap<>();
  private volatile HttpURLConnection connection;

  HttpCall(URI server, ClickHouseOptions options, Optional<SSLSocketFactory> sockets) {
    this.server = server;
    this.options = options;
    this.sockets = sockets;
  }

  /** Adds a ClickHouse setting as a URL parameter. */
  HttpCall with(String name, Object value) {
    arguments.put(name, value.toString());
    return this;
  }

  /** Sends a statement, and returns the body of the response. */
  InputStream send(Sql sql, Duration timeout) throws IOException {
    sql.parameters().forEach((name, value) -> with("param_" + name, value));
    if (sql.tables().isEmpty()) {
      return post("text/plain", List.of(sql.statement().getBytes(UTF_8)), timeout);
    }
    with("query", sql.statement());
    String boundary = UUID.randomUUID().toString();
    List<byte[]> parts = new ArrayList<>();
    for (Sql.Table table : sql.tables()) {
      with(table.name() + "_structure", "v " + table.type());
      with(table.name() + "_format", "RowBinary");
      String header =
          "--%s\r\nContent-Disposition: form-data; name=\"%s\"; filename=\"rows\"\r\n\r\n";
      parts.add(header.formatted(boundary, table.name()).getBytes(UTF_8));
      parts.add(table.rows().toBytes());
      parts.add("\r\n".getBytes(UTF_8));
    }
    parts.add(("--" + boundary + "--\r\n").getBytes(UTF_8));
    return post("multipart/form-data; boundary=" + boundary, parts, timeout);
  }

  /** Posts a body and returns the response body. The timeout applies to each read. */
  InputStream post(String type, List<byte[]> body, Duration timeout) throws IOException {
    String query =
        arguments.entrySet().stream()
            .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create(server + (server.getRawPath().isEmpty() ? "/?" : "?") + query)
                .toURL()
                .openConnection();
    if (http instanceof HttpsURLConnection https) {
      sockets.ifPresent(https::setSSLSocketFactory);
    }
    http.setConnectTimeout(CONNECT_MILLIS);
    http.setReadTimeout((int) timeout.toMillis());
    http.setInstanceFollowRedirects(false);
    http.setDoOutput(true);
    // With a fixed length, the JDK neither copies the body nor sends it a second time.
    http.setFixedLengthStreamingMode(body.stream().mapToLong(part -> part.length).sum());
    http.setRequestProperty("Content-Type", type);
    http.setRequestProperty("User-Agent", "meshspan");
    http.setRequestProperty(
        "Authorization",
        "Basic "
            + Base64.getEncoder()
                .encodeToString((options.user() + ":" + options.password()).getBytes(UTF_8)));
    connection = http;
    try (OutputStream out = http.getOutputStream()) {
      for (byte[] part : body) {
        out.write(part);
      }
    }
    return response(http);
  }

  private InputStream response(HttpURLConnection http) throws IOException {
    int status = http.getResponseCode();
    if (status == HttpURLConnection.HTTP_OK
        && http.getHeaderField("X-ClickHouse-Query-Id") != null) {
      return http.getInputStream();
    } else if (status == HttpURLConnection.HTTP_OK) {
      http.disconnect();
      throw ClickHouseErrors.notClickHouse(server, status);
    }
    int code = http.getHeaderFieldInt("X-ClickHouse-Exception-Code", 0);
    try (InputStream error = http.getErrorStream()) {
      String text = error == null ? "" : new String(error.readNBytes(MAX_ERROR_BYTES), UTF_8);
      throw ClickHouseErrors.of(server, options, status, code, text);
    }
  }

  /** Closes the connection, which ends the query. May block until a pending read returns. */
  void abort() {
    HttpURLConnection http = connection;
    if (http != null) {
      http.disconnect();
    }
  }
}
