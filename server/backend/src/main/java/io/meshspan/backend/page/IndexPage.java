package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.backend.http.ContentSecurityPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The index page with its import map and the trace link.
 *
 * @param policy value of the Content-Security-Policy header, which allows the import map
 */
record IndexPage(String html, String policy) {
  private static final String PLACEHOLDER = "{import-map}";
  private static final String TRACE_LINK = "{trace-link}";

  static IndexPage with(String importMap, Optional<TraceLink> link) {
    return new IndexPage(
        read()
            .replace(PLACEHOLDER, importMap)
            .replace(TRACE_LINK, link.map(IndexPage::escaped).orElse("")),
        String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self' " + ContentSecurityPolicy.hash(importMap),
            "style-src 'self'",
            "connect-src 'self'",
            "img-src 'self' data:",
            "base-uri 'none'",
            "form-action 'self'",
            "frame-ancestors 'none'"));
  }

  private static String escaped(TraceLink link) {
    return link.template().replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
  }

  private static String read() {
    try (InputStream in = IndexPage.class.getResourceAsStream("index.html")) {
      if (in == null) {
        throw new IllegalStateException(
            "index.html is missing beside " + IndexPage.class.getName());
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("index.html cannot be read from the class path", e);
    }
  }
}
