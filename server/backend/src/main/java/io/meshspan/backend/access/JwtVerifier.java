package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpHeaders;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.InetAddress;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the identity from a JWT that has a valid signature, issuer, audience and expiry. */
public final class JwtVerifier implements IdentityVerifier {
  private static final List<String> NAME_CLAIMS = List.of("email", "preferred_username", "sub");

  /**
   * What a JWT must have.
   *
   * @param keys the URL or file of a JWK Set
   * @param groupsClaim a claim's name, or a path such as {@code realm_access.roles}
   */
  public record Expected(
      String header, String issuer, String audience, String keys, String groupsClaim) {}

  private final Expected expected;
  private final Clock clock;
  private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

  /** Throws {@link AccessException} if the keys cannot be used. */
  public JwtVerifier(Expected expected, Clock clock) {
    this.expected = expected;
    this.clock = clock;
    // No HMAC, with which anybody who has the public key could sign.
    Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
    algorithms.addAll(JWSAlgorithm.Family.EC);
    processor.setJWSKeySelector(
        new JWSVerificationKeySelector<>(algorithms, SigningKeys.at(expected.keys())));
    processor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("at+jwt"), // RFC 9068, section 4
            new JOSEObjectType("application/at+jwt"),
            new JOSEObjectType("application/jwt"), // RFC 7515, section 4.1.9
            null));
    processor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            expected.audience(),
            new JWTClaimsSet.Builder().issuer(expected.issuer()).build(),
            Set.of("exp")) {
          @Override
          protected Date currentTime() {
            return Date.from(clock.instant());
          }
        });
  }

  /** A JWT has three parts, while a wrong access token in the same header rarely has. */
  @Override
  public boolean isPresentIn(HttpHeaders headers) {
    return headers.get(expected.header(), "").split("\\.", -1).length >= 3;
  }

  @Override
  public SignedInUser verify(HttpHeaders headers, InetAddress peer) {
    JWTClaimsSet claims =
        claimsOf(headers.get(expected.header(), "").replaceFirst("(?i)^Bearer +", ""));
    String name =
        NAME_CLAIMS.stream()
            .map(claims::getClaim)
            .flatMap(JwtVerifier::texts)
            .findFirst()
            .orElseThrow(
                () ->
                    new AccessException(
                        "the JWT has none of the claims " + String.join(", ", NAME_CLAIMS)));
    if (claims.getExpirationTime() == null) { // the library accepts "exp": null
      throw new AccessException("the JWT never expires");
    }
    Set<String> groups = groupsOf(claims);
    return new SignedInUser(
        name,
        groups,
        Optional.of(Duration.between(clock.instant(), claims.getExpirationTime().toInstant())),
        groups.isEmpty()
            && claims.getClaim("_claim_names") instanceof Map<?, ?> distributed
            && distributed.containsKey(expected.groupsClaim()));
  }

  private JWTClaimsSet claimsOf(String jwt) {
    try {
      return processor.process(jwt, null);
    } catch (KeySourceException e) {
      throw new AccessException(
          "the JWT's key is unknown, or --sso-keys cannot be read; see the backend's log", e);
    } catch (BadJOSEException e) {
      throw new AccessException(e.getMessage(), e);
    } catch (ParseException | JOSEException | RuntimeException e) {
      throw new AccessException(expected.header() + " is not a signed JWT", e);
    }
  }

  private Set<String> groupsOf(JWTClaimsSet claims) {
    String claim = expected.groupsClaim();
    Object value = claims.getClaims();
    // A name may have dots too, since some providers name claims by URLs.
    for (String name :
        claims.getClaim(claim) == null ? claim.split("\\.", -1) : new String[] {claim}) {
      value = value instanceof Map<?, ?> object ? object.get(name) : null;
    }
    return texts(value).collect(Collectors.toSet());
  }

  private static Stream<String> texts(Object claim) {
    if (claim instanceof List<?> list) {
      return list.stream().flatMap(JwtVerifier::texts);
    }
    return claim instanceof String text && !text.isBlank() ? Stream.of(text) : Stream.empty();
  }

  @Override
  public boolean trustsAddresses() {
    return false;
  }
}
