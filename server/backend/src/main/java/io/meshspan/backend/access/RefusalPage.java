package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import io.meshspan.backend.http.ContentSecurityPolicy;
import java.util.Optional;

/** The page that a browser gets in place of the one that it may not open. Needs no script. */
final class RefusalPage {
  private static final String STYLE =
      """
      body { font: 16px/1.5 system-ui, sans-serif; margin: 15vh auto; max-width: 28rem; padding: 0 1rem; overflow-wrap: anywhere }
      input, button { font: inherit; padding: .4rem .6rem; width: 100%; box-sizing: border-box; margin-top: .5rem }
      """;
  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <meta name="color-scheme" content="light dark">
      <title>Meshspan: %s</title>
      <style>%s</style>
      </head>
      <body>
      <main>
      <h1>Meshspan</h1>
      %s
      %s
      </main>
      </body>
      </html>
      """;

  private static final String POLICY =
      "default-src 'none'; style-src "
          + ContentSecurityPolicy.hash(STYLE)
          + "; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

  private RefusalPage() {}

  /** Whether a browser navigates. Java 17's URLConnection asks for HTML too, and also for GIF. */
  static boolean isWantedBy(HttpRequest request) {
    String accept = request.headers().get(HttpHeaderNames.ACCEPT, "");
    return accept.contains("text/html") && !accept.contains("image/gif");
  }

  /** The title and the content are HTML; {@code signIn} is the URL of a link below them. */
  static HttpResponse of(
      ResponseHeadersBuilder headers, String title, String content, Optional<String> signIn) {
    String link =
        signIn.map(url -> "<p><a href=\"" + escape(url) + "\">Sign in again</a></p>").orElse("");
    return HttpResponse.of(
        headers
            .contentType(MediaType.HTML_UTF_8)
            .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
            .set(HttpHeaderNames.REFERRER_POLICY, "no-referrer")
            .build(),
        HttpData.ofUtf8(PAGE.formatted(title, STYLE, content, link)));
  }

  static String escape(String text) {
    return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
  }
}
