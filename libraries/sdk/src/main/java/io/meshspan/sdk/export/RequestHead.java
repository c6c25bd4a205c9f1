package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats an export's request line and headers, and caches what is constant. Not thread-safe. */
final class RequestHead {
  private final HttpSenderConfig settings;
  private Map<String, List<String>> headers;
  private String prefix;

  RequestHead(HttpSenderConfig settings) {
    this.settings = settings;
  }

  String format(int contentLength) {
    Map<String, List<String>> current = settings.getHeadersSupplier().get();
    if (!current.equals(headers)) {
      prefix = prefix(current);
      headers = current;
    }
    StringBuilder head = new StringBuilder(prefix);
    ReportHeader.current().ifPresent(it -> head.append(ReportHeader.NAME + ": " + it + "\r\n"));
    return head.append("Content-Length: ").append(contentLength).append("\r\n\r\n").toString();
  }

  private String prefix(Map<String, List<String>> given) {
    URI url = URI.create(settings.getEndpoint().toASCIIString());
    StringBuilder head = new StringBuilder("POST ");
    head.append(url.getRawPath().isEmpty() ? "/" : url.getRawPath());
    head.append(url.getRawQuery() == null ? "" : "?" + url.getRawQuery()).append(" HTTP/1.1\r\n");
    Map<String, List<String>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    all.put("Host", List.of(url.getRawAuthority().replaceFirst(".*@", "")));
    all.putAll(given);
    List.of("Content-Length", "Transfer-Encoding").forEach(all::remove);
    all.put("Content-Type", List.of(settings.getContentType()));
    if (settings.getCompressor() != null) {
      all.put("Content-Encoding", List.of(settings.getCompressor().getEncoding()));
    }
    all.forEach((name, values) -> values.forEach(value -> append(head, name, value)));
    return head.toString();
  }

  private static void append(StringBuilder head, String name, String value) {
    if (!name.matches("[!-9;-~]+") || !value.matches("[\t -~]*")) {
      throw new IllegalArgumentException(
          "Unexpected char in the header " + name + "; use ASCII without line breaks");
    }
    head.append(name).append(": ").append(value).append("\r\n");
  }
}
