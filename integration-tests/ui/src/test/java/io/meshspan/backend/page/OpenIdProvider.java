package io.meshspan.backend.page;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.Server;
import io.meshspan.backend.access.TestIssuer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/** As much of OpenID Connect as a proxy needs. It signs everybody in as a member of "sre". */
final class OpenIdProvider implements AutoCloseable {
  private final Server server;

  OpenIdProvider(TestIssuer issuer) {
    server =
        Server.builder()
            .http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .service(
                "/.well-known/openid-configuration",
                (context, request) ->
                    HttpResponse.ofJson(
                        Map.of(
                            "issuer",
                            url(),
                            "authorization_endpoint",
                            url() + "/authorize",
                            "token_endpoint",
                            url() + "/token",
                            "jwks_uri",
                            url() + "/keys")))
            .service(
                "/keys", (context, request) -> HttpResponse.of(MediaType.JSON, issuer.keySet()))
            .service(
                "/authorize",
                (context, request) ->
                    HttpResponse.ofRedirect(
                        context.queryParam("redirect_uri")
                            + "?"
                            + QueryParams.of("code", "1", "state", context.queryParam("state"))
                                .toQueryString()))
            .service(
                "/token",
                (context, request) ->
                    HttpResponse.ofJson(
                        Map.of(
                            "access_token",
                            "unused",
                            "token_type",
                            "Bearer",
                            "expires_in",
                            3_600,
                            "id_token",
                            issuer.sign(TestIssuer.claims("sre").issuer(url())))))
            .build();
    server.start().join();
  }

  String url() {
    return "http://127.0.0.1:" + server.activeLocalPort();
  }

  @Override
  public void close() {
    server.close();
  }
}
