package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpHeaders;
import java.net.InetAddress;

/** Checks the identity that a proxy has put into a request. Thread-safe. */
public interface IdentityVerifier {
  /** Whether the request claims an identity. */
  boolean isPresentIn(HttpHeaders headers);

  /**
   * May block while it fetches keys.
   *
   * @param peer the other end of the connection, whatever the headers say
   * @throws AccessException with the reason, which the client may see
   */
  SignedInUser verify(HttpHeaders headers, InetAddress peer);

  /** Whether a request is trusted for where it comes from, which DNS rebinding can abuse. */
  boolean trustsAddresses();
}
