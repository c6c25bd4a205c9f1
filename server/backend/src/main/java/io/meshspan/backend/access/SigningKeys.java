package io.meshspan.backend.access;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of a JWT's issuer, from a JWK Set. They are read again every five minutes, and
 * for an unknown key ID.
 */
final class SigningKeys {
  private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);
  private static final String FLAG = "--sso-keys";

  /** People need the web UI most during an outage, which may include the identity provider. */
  private static final Duration MAX_STALE = Duration.ofDays(1);

  /** A request of the web UI waits for the keys. */
  private static final int TIMEOUT_MILLIS = 5_000;

  private static final int MAX_BYTES = 1 << 20;

  private SigningKeys() {}

  /**
   * Takes a URL or a file. Only a file is read at once, so that spans are received while the
   * provider is down.
   */
  static JWKSource<SecurityContext> at(String location) {
    boolean isUrl = location.contains("://");
    if (isUrl
        && !location.matches("https://[^/@]+/.*|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?/.*")) {
      throw new AccessException(FLAG + ": specify the provider's jwks_uri with https, or a file");
    }
    try {
      URL url = (isUrl ? URI.create(location) : Path.of(location).toUri()).toURL();
      ResourceRetriever reader =
          isUrl
              ? new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_BYTES)
              : any -> new Resource(SecretFile.read(FLAG, Path.of(location)), null);
      if (!isUrl) {
        checked(reader.retrieveResource(url));
      }
      return JWKSourceBuilder.<SecurityContext>create(url, any -> read(reader, url))
          .refreshAheadCache(false)
          .outageTolerant(MAX_STALE.toMillis())
          .build();
    } catch (IOException | IllegalArgumentException e) {
      throw new AccessException(FLAG + ": " + location + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static Resource read(ResourceRetriever reader, URL url) throws IOException {
    try {
      return checked(reader.retrieveResource(url));
    } catch (IOException | AccessException e) {
      LOG.warn("{}: {} cannot be read: {}", FLAG, url, e.toString());
      throw new IOException(e);
    }
  }

  private static Resource checked(Resource keys) throws IOException {
    try {
      JWKSet.parse(keys.getContent());
      return keys;
    } catch (ParseException e) {
      throw new IOException("it is not a JWK Set; use the JSON at the provider's jwks_uri", e);
    }
  }
}
