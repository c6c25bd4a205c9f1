package io.meshspan.cli.up;

import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.IdentityVerifier;
import io.meshspan.backend.access.JwtVerifier;
import io.meshspan.backend.access.ProxyHeaders;
import io.meshspan.backend.access.SignOn;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for single sign-on through an authenticating proxy. */
final class SignOnOptions {
  private static final List<String> FOR_JWT =
      List.of(
          "--sso-issuer", "--sso-audience", "--sso-keys", "--sso-jwt-header", "--sso-groups-claim");
  private static final List<String> FOR_HEADERS =
      List.of("--sso-proxy", "--sso-user-header", "--sso-groups-header");

  @Spec private CommandSpec spec;

  @Option(
      names = "--sso-issuer",
      paramLabel = "ISSUER",
      description =
          "Accepts the identity in a proxy's JWT with this claim iss. Needs --sso-audience and --sso-keys.")
  private String issuer;

  @Option(
      names = "--sso-audience",
      paramLabel = "AUDIENCE",
      description = "The JWT's claim aud, usually the proxy's client ID.")
  private String audience;

  @Option(
      names = "--sso-keys",
      paramLabel = "URL|FILE",
      description = "The JWK Set with the issuer's public keys.")
  private String keys;

  @Option(
      names = "--sso-jwt-header",
      paramLabel = "NAME",
      description = "The header with the JWT (default: Authorization).")
  private String jwtHeader = "Authorization";

  @Option(
      names = "--sso-groups-claim",
      paramLabel = "NAME",
      description = "The claim with a person's groups (default: groups).")
  private String groupsClaim = "groups";

  @Option(
      names = "--sso-proxy",
      paramLabel = "ADDRESS",
      description =
          "Instead of a JWT, trusts --sso-user-header on connections from this IP address or CIDR block; repeatable.")
  private List<String> proxies = List.of();

  @Option(
      names = "--sso-user-header",
      paramLabel = "NAME",
      description = "The header with a person's name, such as X-Forwarded-Email.")
  private String userHeader;

  @Option(
      names = "--sso-groups-header",
      paramLabel = "NAME",
      description = "The header with a person's groups, separated by commas.")
  private Optional<String> groupsHeader = Optional.empty();

  @Option(
      names = "--sso-read-group",
      paramLabel = "GROUP",
      description = "A group that may read; * stands for everybody who has signed in. Repeatable.")
  private Set<String> readGroups = Set.of();

  @Option(
      names = "--sso-full-group",
      paramLabel = "GROUP",
      description = "A group that may also silence, accept, forget and archive. Repeatable.")
  private Set<String> fullGroups = Set.of();

  @Option(
      names = "--sso-logout-url",
      paramLabel = "URL",
      description = "Where the web UI's link \"Sign out\" leads, such as /oauth2/sign_out.")
  private Optional<String> logoutUrl = Optional.empty();

  /** Throws {@link AccessException} if the options are incomplete or contradict each other. */
  Optional<SignOn> signOn() {
    List<OptionSpec> given =
        spec.options().stream()
            .filter(
                each -> each.longestName().startsWith("--sso-") && !each.stringValues().isEmpty())
            .toList();
    if (given.isEmpty()) {
      return Optional.empty();
    }
    given.forEach(SignOnOptions::checkValues);
    IdentityVerifier verifier = verifier(given.stream().map(OptionSpec::longestName).toList());
    require(
        !readGroups.isEmpty() || !fullGroups.isEmpty(),
        "nobody who signs in has a right: add --sso-read-group or --sso-full-group, with * for everybody");
    require(
        logoutUrl.stream().allMatch(each -> each.matches("(/|https?://)\\S+")),
        "--sso-logout-url: specify a URL, or a path such as /oauth2/sign_out");
    return Optional.of(new SignOn(verifier, readGroups, fullGroups, logoutUrl));
  }

  private static void checkValues(OptionSpec option) {
    String name = option.longestName();
    for (String value : option.stringValues()) {
      require(!value.isBlank(), name + " is empty: specify a value");
      require(
          !name.endsWith("-header") || value.matches("[\\w-]+"),
          name + ": specify only the header's name");
    }
  }

  private IdentityVerifier verifier(List<String> given) {
    boolean usesJwt = !Collections.disjoint(given, FOR_JWT);
    require(
        usesJwt == Collections.disjoint(given, FOR_HEADERS),
        "single sign-on needs one way to verify an identity: either --sso-issuer, --sso-audience and --sso-keys, or --sso-proxy and --sso-user-header");
    if (usesJwt) {
      require(
          issuer != null && audience != null && keys != null,
          "--sso-issuer, --sso-audience and --sso-keys: specify all three");
      return new JwtVerifier(
          new JwtVerifier.Expected(jwtHeader, issuer, audience, keys, groupsClaim),
          Clock.systemUTC());
    }
    require(
        !proxies.isEmpty() && userHeader != null,
        "--sso-proxy and --sso-user-header: specify both");
    require(
        groupsHeader.isPresent()
            || Stream.concat(readGroups.stream(), fullGroups.stream())
                .allMatch(SignOn.EVERYBODY::equals),
        "rights by group need --sso-groups-header, such as X-Forwarded-Groups");
    return new ProxyHeaders(proxies, userHeader, groupsHeader);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new AccessException(problem);
    }
  }
}
