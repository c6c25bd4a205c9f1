package io.meshspan.mesh.consensus;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures Ratis for mutual TLS. Ratis asks for the certificate at every connection, so renewing
 * it needs no restart.
 *
 * <p>Clients do not resume TLS sessions, which would skip the check of an expired certificate. The
 * server side of Ratis offers no such setting: it would resume the session of a foreign client.
 */
final class RaftTls {
  private static final Logger LOG = LoggerFactory.getLogger(RaftTls.class);

  /** Read by the Netty inside Ratis, which has no setting for it. */
  private static final String RESUMPTION =
      "org.apache.ratis.thirdparty.io.netty.handler.ssl.openssl.sessionCacheClient";

  private RaftTls() {}

  static Parameters parameters(PeerTls security) {
    System.setProperty(RESUMPTION, "false");
    Parameters parameters = new Parameters();
    if (OpenSsl.isAvailable()) {
      GrpcConfigKeys.TLS.setConf(
          parameters, new GrpcTlsConfig(security.keyManager(), security.trustManager(), true));
    } else {
      LOG.warn(
          "Raft is not encrypted, as OpenSSL is not available: {}",
          OpenSsl.unavailabilityCause().toString());
    }
    return parameters;
  }
}
