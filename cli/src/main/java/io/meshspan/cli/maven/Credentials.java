package io.meshspan.cli.maven;

import java.net.PasswordAuthentication;
import java.net.URI;
import java.util.Optional;

/** A user name and password, for a repository or a proxy. */
record Credentials(String user, String password) {
  /** Those of a URL such as {@code https://user:password@host}. */
  static Optional<Credentials> in(URI url) {
    return Optional.ofNullable(url.getUserInfo())
        .map(info -> info.split(":", 2))
        .map(parts -> new Credentials(parts[0], parts.length == 2 ? parts[1] : ""));
  }

  PasswordAuthentication toAuthentication() {
    return new PasswordAuthentication(user, password.toCharArray());
  }

  @Override
  public String toString() {
    return user;
  }
}
