package io.meshspan.backend.access;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A person whom a proxy has authenticated.
 *
 * @param validFor how long the proof remains valid; empty if it has no end
 * @param hasGroupsOverage whether the proof only refers to the groups, instead of listing them
 */
public record SignedInUser(
    String name, Set<String> groups, Optional<Duration> validFor, boolean hasGroupsOverage) {
  /** The longest email address, by RFC 5321. */
  private static final int MAX_NAME = 254;

  public SignedInUser {
    name = name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("\\p{Cc}", " ");
    groups = Set.copyOf(groups);
  }

  /** A person whose groups are all known. */
  public SignedInUser(String name, Set<String> groups, Optional<Duration> validFor) {
    this(name, groups, validFor, false);
  }
}
