package io.meshspan.backend.page;

import io.meshspan.backend.http.BasePath;
import io.meshspan.backend.http.ContentSecurityPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the backend adds to the index page: the base path, the import map and the URL templates. */
record IndexPage(
    BasePath base,
    boolean hasSignOn,
    String importMap,
    Optional<TraceLink> link,
    List<LogsLink> logs) {
  private static final String PLACEHOLDER = "{import-map}";
  private static final String TRACE_LINK = "{trace-link}";
  private static final String SIGN_ON_SCRIPT =
      "<script type=\"module\" src=\"{base-path}/page/parts/signed-in.js\"></script>";

  String html(String template) {
    return template
        .replace("{sign-on}", hasSignOn ? SIGN_ON_SCRIPT : "")
        .replace("{base-path}", base.prefix())
        .replace(PLACEHOLDER, importMap)
        .replace(TRACE_LINK, escaped(link.map(TraceLink::template).orElse("")))
        .replace(
            "{logs-links}",
            escaped(logs.stream().map(LogsLink::template).collect(Collectors.joining(" "))));
  }

  /** The value of the Content-Security-Policy header, which allows the import map. */
  String policy() {
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src 'self' " + ContentSecurityPolicy.hash(importMap),
        "style-src 'self'",
        "connect-src 'self'",
        "img-src 'self' data:",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
  }
}
