package io.meshspan.backend.access;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Single sign-on through an authenticating proxy, for the port of the web UI.
 *
 * @param readGroups whose members may read
 * @param fullGroups whose members have all rights
 * @param logoutUrl ends the proxy's session
 */
public record SignOn(
    IdentityVerifier verifier,
    Set<String> readGroups,
    Set<String> fullGroups,
    Optional<String> logoutUrl) {
  /** The group of everybody who has signed in. */
  public static final String EVERYBODY = "*";

  Optional<Right> rightOf(SignedInUser user) {
    if (isIn(user, fullGroups)) {
      return Optional.of(Right.ALL);
    }
    return isIn(user, readGroups) ? Optional.of(Right.READ) : Optional.empty();
  }

  private static boolean isIn(SignedInUser user, Set<String> groups) {
    return groups.contains(EVERYBODY) || !Collections.disjoint(groups, user.groups());
  }
}
