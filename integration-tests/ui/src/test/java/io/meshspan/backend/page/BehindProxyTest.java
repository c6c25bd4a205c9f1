package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.JwtVerifier;
import io.meshspan.backend.access.ProxyHeaders;
import io.meshspan.backend.access.Right;
import io.meshspan.backend.access.TestIssuer;
import io.meshspan.backend.access.TokenAccess;
import io.meshspan.backend.api.findings.FailedCycle;
import io.meshspan.backend.http.BasePath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The web UI under /tracing, behind nginx and oauth2-proxy. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class BehindProxyTest {
  private static final String SIGN_IN_AGAIN = "p[role=alert] a[target=_self]";

  private final Chromium chromium;
  @TempDir Path folder;

  BehindProxyTest(Chromium chromium) {
    this.chromium = chromium;
  }

  private static PageUnderTest start(Access access) {
    return PageUnderTest.on(BackendConfig.onFreePorts().withAccess(access));
  }

  private static String upstream(PageUnderTest page) {
    return "http://127.0.0.1:" + page.backend().queryPort();
  }

  private Person personAt(ReverseProxy proxy) {
    Person person = new Person(proxy::url, chromium);
    person.resetsBrowser();
    return person;
  }

  /** With a slash after the upstream's address, nginx strips the prefix. */
  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void everyViewLoadsAndLinksBelowThePrefix(String slash) throws Exception {
    Access access =
        new Access(
            Access.loopback(),
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            Access.Unprotected.REFUSED,
            Optional.empty(),
            new BasePath("/tracing"));
    try (PageUnderTest page = start(access);
        ReverseProxy nginx = ReverseProxy.nginx(folder, upstream(page) + slash, "")) {
      EveryViewTest.sendSpansOfAllViews(page);
      FailedCycle.send(page.backend(), "oslo", Instant.now());
      Person person = personAt(nginx);
      for (Arguments view : EveryViewTest.views().toList()) {
        person.opens((String) view.get()[0]);
        EveryViewTest.seesLoadedView(person, (String) view.get()[1]);
        assertThat(
                (List<?>)
                    person.ask(
                        "all(document, 'a[href]:not([target])').map(each => each.getAttribute('href'))"))
            .as(person.address())
            .isNotEmpty()
            .allMatch(link -> link.toString().matches("/tracing/(?!tracing).*"));
      }
      person.clicks("nav a[href$=incidents]");
      person.seesAtAddress(nginx.url("/incidents"));
      person.goesBack();
      person.sees("A mark opens its trace");
      person.opens("/dependencies");
      person.seesAtAddress(nginx.url("/services"));
      person.hasNoComplaintFromTheBrowser();

      person.opens("/traces");
      person.opensFile(Files.writeString(folder.resolve("large.json"), "{}" + " ".repeat(2 << 20)));
      person.sees("The file has no spans");
      person.opens("/health/live"); // a live view would keep asking
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void aTokenStillOpensThePageWithoutAnIdentity(String slash) throws Exception {
    try (PageUnderTest page =
            start(TestIssuer.access(new TestIssuer("1").verifier(folder), folder));
        ReverseProxy nginx = ReverseProxy.nginx(folder, upstream(page) + slash, "")) {
      Person person = personAt(nginx);
      person.opens("/incidents?live=off");
      person.sees("no identity from the sign-on proxy");
      person.types("input[name=token]", TokenAccess.tokenFor(Right.ALL));
      silence(person);

      person.sees("All findings of oslo");
      assertThat(person.address()).isEqualTo(nginx.url("/incidents?live=off"));
      person.opens("/health/live");
    }
  }

  @Test
  void aReaderFromTheProxysHeadersCannotSilence() throws Exception {
    var verifier = new ProxyHeaders(List.of("127.0.0.1"), "X-User", Optional.of("X-Groups"));
    try (PageUnderTest page = start(TestIssuer.access(verifier, folder));
        ReverseProxy nginx =
            ReverseProxy.nginx(
                folder,
                upstream(page),
                "proxy_set_header X-User reader; proxy_set_header X-Groups dev;")) {
      Person person = personAt(nginx);
      person.opens("/incidents?live=off");
      person.sees("Read-only");
      assertThat(Accessibility.violations(person, chromium)).isEmpty();
      silence(person);

      person.sees("reader may not make changes");
      person.opens("/health/live");
    }
  }

  @Test
  void aPersonSignsInSilencesAndSignsOutThroughOauth2Proxy() throws Exception {
    try (OpenIdProvider provider = new OpenIdProvider(new TestIssuer("1"))) {
      var expected =
          new JwtVerifier.Expected(
              "Authorization",
              provider.url(),
              TestIssuer.AUDIENCE,
              provider.url() + "/keys",
              "groups");
      try (PageUnderTest page =
              start(TestIssuer.access(new JwtVerifier(expected, Clock.systemUTC()), folder));
          ReverseProxy proxy = ReverseProxy.oauth2Proxy(folder, upstream(page), provider.url())) {
        Person person = personAt(proxy);
        person.opens("/incidents?live=off");
        person.clicks("button[type=submit]");
        person.sees("on-call@example.com");
        silence(person);
        person.sees("set by on-call@example.com");

        chromium.driver().manage().deleteAllCookies();
        silence(person);
        person.sees("Reload the page to sign in again.");
        person.presses(Keys.ESCAPE);
        person.clicks(SIGN_IN_AGAIN);
        person.clicks("button[type=submit]");
        person.clicks(".user a");
        person.sees("Sign in with OpenID Connect");
      }
    }
  }

  /** The proxy's session outlives the ID token, and so the proxy passes on an expired one. */
  @Test
  void aPersonWhoseIdTokenHasExpiredCanSignInAgain() throws Exception {
    AtomicReference<Duration> elapsed = new AtomicReference<>(Duration.ZERO);
    InstantSource time = () -> Instant.now().plus(elapsed.get());
    Clock clock = time.withZone(ZoneOffset.UTC);
    try (OpenIdProvider provider = new OpenIdProvider(new TestIssuer("1"))) {
      var expected =
          new JwtVerifier.Expected(
              "Authorization",
              provider.url(),
              TestIssuer.AUDIENCE,
              provider.url() + "/keys",
              "groups");
      try (PageUnderTest page = start(TestIssuer.access(new JwtVerifier(expected, clock), folder));
          ReverseProxy proxy = ReverseProxy.oauth2Proxy(folder, upstream(page), provider.url())) {
        Person person = personAt(proxy);
        person.opens("/traces?live=off");
        person.clicks("button[type=submit]");
        person.sees("on-call@example.com");

        elapsed.set(Duration.ofDays(1));
        person.clicks("nav a[href*=incidents]");
        person.sees("Expired JWT");
        assertThat(Accessibility.violations(person, chromium)).isEmpty();
        person.waits("all(document, '" + SIGN_IN_AGAIN + "')[0]?.href.endsWith('/sign_out')");

        person.opens("/incidents");
        person.sees("Expired JWT");
        assertThat(Accessibility.violations(person, chromium)).isEmpty();
        person.clicks("main a");
        person.sees("Sign in with OpenID Connect");
      }
    }
  }

  private static void silence(Person person) {
    person.clicks("button.new-silence");
    person.types("input[name=subject]", "oslo");
  }
}
