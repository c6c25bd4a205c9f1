package io.meshspan.backend.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Who may silence and accept findings, and forget nodes. Requests that get through lack a body, or
 * an id.
 */
final class ControlAccessTest {
  private static final List<String> WRITES =
      List.of(
          "POST /api/meshspan/silences",
          "POST /api/meshspan/accept",
          "POST /api/meshspan/forget",
          "DELETE /api/meshspan/silences/0");
  private static final String HOST = "Host: localhost:16686";
  private static final String JSON = "Content-Type: application/json; charset=utf-8";

  private static List<String> statuses(Backend backend, String... headers) throws IOException {
    String[] statuses = new String[WRITES.size()];
    for (int i = 0; i < statuses.length; i++) {
      statuses[i] = RawClient.ask(backend.queryPort(), WRITES.get(i), headers).substring(9, 12);
    }
    return List.of(statuses);
  }

  @Test
  void foreignOriginsAndHostsAreRefused() throws IOException {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      assertThat(statuses(backend, HOST, "Origin: http://localhost:16686"))
          .containsExactly("400", "400", "400", "404");
      assertThat(statuses(backend, HOST, "Origin: http://localhost:3000")).containsOnly("403");
      assertThat(statuses(backend, HOST, "Sec-Fetch-Site: cross-site")).containsOnly("403");
      assertThat(statuses(backend, "Host: rebound.example")).containsOnly("403");
    }
  }

  @Test
  void theyNeedTheTokenOrTheCookieOfThePageItself(@TempDir Path folder) throws IOException {
    Access access = TokenAccess.on(Access.loopback(), folder);
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withAccess(access))) {
      String cookie =
          RawClient.fill(backend.queryPort(), "/", "token=" + TokenAccess.TOKEN)
              .replaceAll("(?si).*set-cookie: ([^;]+);.*", "Cookie: $1");

      assertThat(statuses(backend, HOST, JSON)).containsOnly("401");
      assertThat(statuses(backend, HOST, JSON, cookie + "0")).containsOnly("401");
      assertThat(statuses(backend, HOST, "Authorization: Bearer " + TokenAccess.TOKEN))
          .containsExactly("400", "400", "400", "404");
      assertThat(statuses(backend, HOST, JSON, cookie)).containsExactly("400", "400", "400", "404");
      assertThat(statuses(backend, HOST, JSON, cookie, "Sec-Fetch-Site: same-site"))
          .containsOnly("403");
      // What a form on another port of this host can send.
      assertThat(statuses(backend, HOST, "Content-Type: text/plain", cookie))
          .startsWith("401", "401", "401");
      assertThat(RawClient.ask(backend.queryPort(), "POST /mcp", HOST, JSON, cookie))
          .startsWith("HTTP/1.1 401");
    }
  }
}
