package io.meshspan.backend.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.client.BlockingWebClient;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.MediaType;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class SignOnTest {
  private static final String SILENCE = "{\"subject\":\"node-1\",\"for\":\"1h\"}";

  private final TestIssuer issuer = new TestIssuer("1");
  @TempDir Path folder;

  SignOnTest() throws JOSEException {}

  private Backend start(IdentityVerifier verifier) throws IOException {
    return Backend.start(
        BackendConfig.onFreePorts()
            .withData(folder.resolve("data"))
            .withAccess(TestIssuer.access(verifier, folder)));
  }

  private static BlockingWebClient client(Backend backend, HttpHeaders headers) {
    return WebClient.builder("h1c://127.0.0.1:" + backend.queryPort() + "/tracing/api/meshspan")
        .setHeaders(headers)
        .build()
        .blocking();
  }

  private static HttpHeaders bearer(String jwt) {
    return HttpHeaders.of("authorization", "Bearer " + jwt);
  }

  @Test
  void aSilenceKeepsItsAuthorAcrossARestart() throws Exception {
    try (Backend backend = start(issuer.verifier(folder))) {
      client(backend, bearer(issuer.sign(TestIssuer.claims("sre")))).post("/silences", SILENCE);
      client(backend, bearer(TokenAccess.tokenFor(Right.ALL))).post("/silences", SILENCE);
    }
    try (Backend backend = start(issuer.verifier(folder))) {
      String silences =
          client(backend, bearer(issuer.sign(TestIssuer.claims("dev"))))
              .get("/silences")
              .contentUtf8();

      assertThat(Client.parse(silences).findValuesAsText("createdBy"))
          .containsExactly("on-call@example.com", "");
    }
  }

  @Test
  void anotherSiteCannotUseTheProxysSession() throws Exception {
    try (Backend backend = start(issuer.verifier(folder))) {
      HttpHeaders headers =
          bearer(issuer.sign(TestIssuer.claims("sre"))).toBuilder()
              .add("sec-fetch-site", "same-site")
              .build();

      assertThat(client(backend, headers).post("/silences", SILENCE).status().code())
          .isEqualTo(403);
    }
  }

  @Test
  void aRefusedBrowserGetsAPageWithTheReasonAndAProgramGetsText() throws Exception {
    Map<String, String> jwtsByReason =
        Map.of(
            "Expired JWT",
            issuer.sign(TestIssuer.claims("dev").expirationTime(TestIssuer.inSeconds(-120))),
            "R&D may not read: that needs a group",
            issuer.sign(TestIssuer.claims().claim("email", "R&D")),
            "has sent the groups <b>sales",
            issuer.sign(TestIssuer.claims("<b>sales")),
            "too many (an overage). Assign application roles",
            issuer.sign(overage()));
    try (Backend backend = start(issuer.verifier(folder))) {
      jwtsByReason.forEach(
          (reason, jwt) -> {
            AggregatedHttpResponse page = getUser(backend, jwt, "text/html,*/*;q=0.8");
            AggregatedHttpResponse text = getUser(backend, jwt, "text/html, image/gif, image/jpeg");

            assertThat(page.status().code()).isEqualTo(reason.startsWith("Expired") ? 401 : 403);
            assertThat(page.contentType()).isEqualTo(MediaType.HTML_UTF_8);
            assertThat(page.contentUtf8())
                .contains(reason.replace("&", "&amp;").replace("<", "&lt;"))
                .contains("<a href=\"/tracing/oauth2/sign_out\">Sign in again</a>");
            assertThat(text.status()).isEqualTo(page.status());
            assertThat(text.contentType()).isEqualTo(MediaType.PLAIN_TEXT_UTF_8);
            assertThat(text.contentUtf8()).contains(reason);
          });
    }
  }

  private static AggregatedHttpResponse getUser(Backend backend, String jwt, String accept) {
    return client(backend, bearer(jwt).toBuilder().add("accept", accept).build()).get("/user");
  }

  private static JWTClaimsSet.Builder overage() {
    return TestIssuer.claims()
        .claim("groups", null)
        .claim("_claim_names", Map.of("groups", "src1"));
  }

  @Test
  void anOverageOfGroupsDoesNotAffectRoles() throws Exception {
    Path keys = Files.writeString(folder.resolve("keys"), issuer.keySet());
    HttpHeaders headers = bearer(issuer.sign(overage().claim("roles", List.of("dev"))));

    SignedInUser user =
        TestIssuer.verifierOf(keys.toString(), "roles").verify(headers, Access.loopback());

    assertThat(user.groups()).containsExactly("dev");
    assertThat(user.hasGroupsOverage()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "JWT, true",
    "application/jwt, true",
    "at+jwt, true",
    "application/at+JWT, true",
    "logout+jwt, false"
  })
  void onlyIdTokensAndAccessTokensAreAccepted(String type, boolean isAccepted) throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    Path keys = Files.writeString(folder.resolve("keys"), new JWKSet(key.toPublicJWK()).toString());
    SignedJWT jwt =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType(type)).build(),
            TestIssuer.claims("dev").build());
    jwt.sign(new ECDSASigner(key));
    JwtVerifier verifier = TestIssuer.verifierOf(keys.toString(), "groups");

    assertThat(catchThrowable(() -> verifier.verify(bearer(jwt.serialize()), Access.loopback())))
        .matches(thrown -> isAccepted ? thrown == null : thrown instanceof AccessException);
  }

  @Test
  void aPersonMayHaveHundredsOfGroups() throws Exception {
    String[] groups =
        IntStream.range(0, 500)
            .mapToObj(each -> each == 0 ? "dev" : new UUID(0, each).toString())
            .toArray(String[]::new);
    try (Backend backend = start(issuer.verifier(folder))) {
      assertThat(
              client(backend, bearer(issuer.sign(TestIssuer.claims(groups))))
                  .get("/user")
                  .contentUtf8())
          .isEqualTo(
              "{\"name\":\"on-call@example.com\",\"readOnly\":true,\"logoutUrl\":\"/tracing/oauth2/sign_out\"}");
    }
  }

  @Test
  void aStreamEndsOnceItsJwtHasExpired() throws Exception {
    Instant expiry = Instant.parse("2030-01-01T00:00:00Z");
    Path keys = Files.writeString(folder.resolve("keys"), issuer.keySet());
    var expected =
        new JwtVerifier.Expected(
            "Authorization", TestIssuer.ISSUER, TestIssuer.AUDIENCE, keys.toString(), "groups");
    try (Backend backend =
        start(new JwtVerifier(expected, Clock.fixed(expiry.plusSeconds(57), ZoneOffset.UTC)))) {
      var stream =
          WebClient.builder("h1c://127.0.0.1:" + backend.queryPort())
              .responseTimeoutMillis(0)
              .setHeaders(
                  bearer(issuer.sign(TestIssuer.claims("dev").expirationTime(Date.from(expiry)))))
              .build()
              .get("/api/meshspan/findings/stream")
              .split();
      var end = stream.body().subscribe();

      assertThat(stream.headers().join().status().code()).isEqualTo(200);
      await().until(end::isDone);
    }
  }

  @Test
  void aNewKeyIsAcceptedAtOnceAndTheRemovedOneIsNot() throws Exception {
    JwtVerifier verifier = issuer.verifier(folder);
    HttpHeaders old = bearer(issuer.sign(TestIssuer.claims("dev")));
    verifier.verify(old, Access.loopback());
    TestIssuer next = new TestIssuer("2");
    Files.writeString(folder.resolve("keys.json"), next.keySet(), StandardCharsets.UTF_16);

    assertThat(
            verifier
                .verify(bearer(next.sign(TestIssuer.claims("sre"))), Access.loopback())
                .groups())
        .containsExactly("sre");
    assertThatThrownBy(() -> verifier.verify(old, Access.loopback()))
        .isInstanceOf(AccessException.class);
  }

  @Test
  void theLastKeysStayValidWhileTheirSourceIsBroken() throws Exception {
    JwtVerifier verifier = issuer.verifier(folder);
    HttpHeaders valid = bearer(issuer.sign(TestIssuer.claims("dev")));
    verifier.verify(valid, Access.loopback());
    Files.writeString(folder.resolve("keys.json"), "<html>");
    HttpHeaders unknown = bearer(new TestIssuer("2").sign(TestIssuer.claims("dev")));

    assertThatThrownBy(() -> verifier.verify(unknown, Access.loopback()))
        .isInstanceOf(AccessException.class);
    assertThat(verifier.verify(valid, Access.loopback()).groups()).containsExactly("dev");
  }

  @ParameterizedTest
  @CsvSource({
    "realm_access.roles, a",
    "https://example.com/groups, b",
    "email, on-call@example.com"
  })
  void groupsMayBeInAnyClaimOfAnEs256Jwt(String claim, String group) throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    Path keys = Files.writeString(folder.resolve("keys"), new JWKSet(key.toPublicJWK()).toString());
    SignedJWT jwt =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.ES256),
            TestIssuer.claims()
                .claim("realm_access", Map.of("roles", List.of("a")))
                .claim("https://example.com/groups", List.of("b", 1))
                .build());
    jwt.sign(new ECDSASigner(key));

    assertThat(
            TestIssuer.verifierOf(keys.toString(), claim)
                .verify(HttpHeaders.of("authorization", jwt.serialize()), Access.loopback())
                .groups())
        .containsExactly(group);
  }

  @Test
  void theProxysHeadersCountOnlyOnceAndForAKnownHost() throws Exception {
    HttpHeaders headers =
        HttpHeaders.of(
            "x-user",
            new String("büro".getBytes(UTF_8), StandardCharsets.ISO_8859_1),
            "x-groups",
            "sales, sre");
    try (Backend backend =
        start(new ProxyHeaders(List.of("127.0.0.1"), "X-User", Optional.of("X-Groups")))) {
      assertThat(client(backend, headers).get("/user").contentUtf8())
          .contains("\"büro\",\"readOnly\":false");
      assertThat(
              client(backend, headers.toBuilder().add("x-user", "other").build())
                  .get("/user")
                  .contentUtf8())
          .contains("X-User occurs twice");
      assertThat(
              client(backend, headers.toBuilder().add(":authority", "rebound.example.com").build())
                  .get("/user")
                  .contentUtf8())
          .contains("--host NAME");
      assertThat(
              RawClient.ask(
                  backend.queryPort(),
                  "GET /tracing/",
                  "Host: rebound.example.com",
                  "X-User: reader",
                  "Accept: text/html"))
          .startsWith("HTTP/1.1 403")
          .contains("<p>This host name is not allowed");
    }
  }
}
