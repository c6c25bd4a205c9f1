package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import io.meshspan.backend.http.ContentSecurityPolicy;

/** A form for the access token, posted to the requested address. Needs no script. */
final class LoginPage {
  private static final String STYLE =
      """
      body { font: 16px/1.5 system-ui, sans-serif; margin: 15vh auto; max-width: 24rem; padding: 0 1rem }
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
      <title>Meshspan: token</title>
      <style>{style}</style>
      </head>
      <body>
      <h1>Meshspan</h1>
      <form method="post">
      <label for="token">{text}</label>
      <input id="token" name="token" type="password" autocomplete="current-password" required autofocus>
      <button>Open</button>
      </form>
      </body>
      </html>
      """;

  private static final String POLICY =
      "default-src 'none'; style-src "
          + ContentSecurityPolicy.hash(STYLE)
          + "; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

  private LoginPage() {}

  enum Attempt {
    FIRST("This backend asks for its token."),
    WITHOUT_IDENTITY(
        "This request has no identity from the sign-on proxy. Open the proxy's address, or enter a token."),
    AFTER_WRONG_TOKEN(
        "Wrong token. Enter one from the backend's --read-token-file or --token-file."),
    AFTER_SENDING_TOKEN(
        "This token is only for sending spans. Enter one from the backend's --read-token-file or --token-file.");

    private final String text;

    Attempt(String text) {
      this.text = text;
    }
  }

  static HttpResponse response(Attempt attempt) {
    ResponseHeadersBuilder headers =
        attempt == Attempt.AFTER_SENDING_TOKEN
            ? DeniedResponse.forbidden()
            : DeniedResponse.unauthorized();
    return HttpResponse.of(
        headers
            .contentType(MediaType.HTML_UTF_8)
            .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
            .set(HttpHeaderNames.REFERRER_POLICY, "no-referrer")
            .build(),
        HttpData.ofUtf8(PAGE.replace("{style}", STYLE).replace("{text}", attempt.text)));
  }
}
