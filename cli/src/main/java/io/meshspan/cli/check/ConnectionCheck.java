package io.meshspan.cli.check;

import io.meshspan.cli.common.ProgramName;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Checks host name, connection and TLS separately, to tell their failures apart. */
final class ConnectionCheck {
  private final CheckTarget target;

  ConnectionCheck(CheckTarget target) {
    this.target = target;
  }

  CheckStep resolve() throws FailedStepException {
    try {
      InetAddress address = InetAddress.getByName(target.host());
      return CheckStep.ok("name", target.host() + " resolves to " + address.getHostAddress());
    } catch (UnknownHostException e) {
      throw new FailedStepException(
          "name", "cannot resolve \"" + target.host() + "\": check the spelling, or your DNS");
    }
  }

  CheckStep connect() throws FailedStepException {
    try (Socket socket = open()) {
      return CheckStep.ok("connection", "port " + socket.getPort() + " is open");
    } catch (ConnectException e) {
      throw new FailedStepException(
          "connection",
          "nothing listens on port "
              + target.port()
              + ": start the backend ("
              + ProgramName.commandLine("up")
              + "), or check the port");
    } catch (SocketTimeoutException e) {
      throw new FailedStepException(
          "connection", "port " + target.port() + " does not respond: a firewall may block it");
    } catch (IOException e) {
      throw new FailedStepException("connection", "cannot connect: " + e.getMessage());
    }
  }

  private Socket open() throws IOException {
    Socket socket = new Socket();
    try {
      int millis = (int) target.timeout().toMillis();
      socket.connect(new InetSocketAddress(target.host(), target.port()), millis);
      socket.setSoTimeout(millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  CheckStep checkTls() throws FailedStepException {
    try {
      return CheckStep.ok("tls", handshake() + " with a trusted certificate");
    } catch (SSLException e) {
      throw new FailedStepException("tls", reason(e));
    } catch (SocketTimeoutException e) {
      throw new FailedStepException("tls", "no response to the handshake: try http://");
    } catch (IOException e) {
      throw new FailedStepException("tls", "the server closed the connection: try http://");
    }
  }

  /** Returns the version of TLS. */
  private String handshake() throws IOException {
    try (Socket socket = open();
        SSLSocket secure =
            (SSLSocket)
                target
                    .tls()
                    .getSocketFactory()
                    .createSocket(socket, target.host(), target.port(), true)) {
      SSLParameters parameters = secure.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      secure.setSSLParameters(parameters);
      secure.startHandshake();
      return secure.getSession().getProtocol();
    }
  }

  private String reason(SSLException thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "the certificate has expired: renew it on the server";
      }
      if (cause instanceof CertificateNotYetValidException) {
        return "the certificate is not valid yet: compare the clocks";
      }
      if (cause instanceof CertPathBuilderException) {
        return target.trust().isPresent()
            ? "the certificate was not issued by the one in --ca-cert"
            : "the certificate's issuer is not trusted: specify it with --ca-cert FILE";
      }
    }
    if (thrown.getCause() instanceof CertificateException) {
      return "the certificate is not for \"" + target.host() + "\": use a host name that it lists";
    }
    return thrown instanceof SSLHandshakeException
        ? "the handshake failed: " + thrown.getMessage()
        : "the port does not speak TLS: use http://";
  }

  /** Whether the port speaks TLS, even with an untrusted certificate. */
  boolean speaksTls() {
    try {
      handshake();
      return true;
    } catch (SSLHandshakeException e) {
      return e.getCause() instanceof CertificateException;
    } catch (IOException e) {
      return false;
    }
  }
}
