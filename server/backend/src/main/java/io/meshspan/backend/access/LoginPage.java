package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import java.util.Optional;

/** A form for the access token, posted to the requested address. */
final class LoginPage {
  private static final String FORM =
      """
      <form method="post">
      <label for="token">%s</label>
      <input id="token" name="token" type="password" autocomplete="current-password" required autofocus>
      <button>Open</button>
      </form>
      """;

  private LoginPage() {}

  enum Attempt {
    FIRST("This backend asks for its token."),
    WITHOUT_IDENTITY(
        "This request has no identity from the sign-on proxy. Open the proxy's address, or enter a token."),
    AFTER_REVOKED_TOKEN("Your token is no longer valid. Enter another."),
    AFTER_WRONG_TOKEN(
        "Wrong token. Enter one from the backend's --read-token-file or --token-file."),
    AFTER_SENDING_TOKEN(
        "This token is only for sending spans. Enter one from the backend's --read-token-file or --token-file.");

    private final String text;

    Attempt(String text) {
      this.text = text;
    }
  }

  static HttpResponse response(Attempt attempt, Optional<String> signIn) {
    ResponseHeadersBuilder headers =
        attempt == Attempt.AFTER_SENDING_TOKEN
            ? DeniedResponse.forbidden()
            : DeniedResponse.unauthorized();
    return RefusalPage.of(headers, "token", FORM.formatted(attempt.text), signIn);
  }
}
