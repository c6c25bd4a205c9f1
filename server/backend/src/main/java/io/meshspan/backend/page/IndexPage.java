package io.meshspan.backend.page;

import io.meshspan.backend.http.BasePath;
import io.meshspan.backend.http.ContentSecurityPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the backend adds to the index page: the paths of its files, and the URL templates. */
record IndexPage(
    BasePath base,
    boolean hasSignOn,
    Assets assets,
    Optional<TraceLink> link,
    List<LogsLink> logs) {
  private static final String PLACEHOLDER = "{import-map}";
  private static final String TRACE_LINK = "{trace-link}";
  private static final String SIGN_ON_SCRIPT =
      "<script type=\"module\" src=\"{assets}parts/signed-in.js\"></script>";

  String html(Set<String> preloads) {
    return Assets.read(Assets.INDEX)
        .replace(
            "{preloads}",
            preloads.stream()
                .map(path -> "<link rel=\"modulepreload\" href=\"{base-path}" + path + "\">")
                .collect(Collectors.joining("\n  ")))
        .replace("{sign-on}", hasSignOn ? SIGN_ON_SCRIPT : "")
        .replace("{assets}", base.prefix() + assets.folder())
        .replace("{base-path}", base.prefix())
        .replace(PLACEHOLDER, importMap())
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
        "script-src 'self' " + ContentSecurityPolicy.hash(importMap()),
        "style-src 'self'",
        "connect-src 'self'",
        "img-src 'self' data:",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'");
  }

  /** With it, an import without the version gets the module that the page already has. */
  private String importMap() {
    Map<String, String> imports = new LinkedHashMap<>(assets.libraries().imports());
    imports.put(base.prefix() + Assets.UNVERSIONED, assets.folder());
    return imports.entrySet().stream()
        .map(each -> "\"" + each.getKey() + "\":\"" + base.prefix() + each.getValue() + "\"")
        .collect(Collectors.joining(",", "{\"imports\":{", "}}"));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
  }
}
