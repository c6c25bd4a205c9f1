package io.meshspan.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Certificates to trust instead of the JDK's. */
public record TrustedCertificates(TrustManagerFactory managers) {
  public TrustedCertificates {
    requireNonNull(managers, "managers");
  }

  /** Reads the PEM file of an option. Throws a usage error of the command if it cannot. */
  public static TrustedCertificates read(String option, Path file, CommandLine command) {
    try (InputStream in = new ByteArrayInputStream(TextFile.read(file).getBytes(UTF_8))) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      int number = 0;
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("certificate-" + number++, each);
      }
      if (number == 0) {
        throw new CertificateException("empty");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      return new TrustedCertificates(trust);
    } catch (NotTextException | GeneralSecurityException e) {
      throw new ParameterException(
          command, option + ": " + file + " contains no certificate in PEM");
    } catch (IOException e) {
      throw new ParameterException(
          command, option + ": cannot read " + file + ": check that it exists and is readable");
    }
  }

  /** Returns these certificates together with those that the JDK trusts. */
  public TrustedCertificates withJdkCertificates() {
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance(managers.getAlgorithm());
      trust.init((KeyStore) null);
      KeyStore both = KeyStore.getInstance(KeyStore.getDefaultType());
      both.load(null, null);
      for (TrustManagerFactory from : List.of(trust, managers)) {
        for (Certificate each :
            ((X509TrustManager) from.getTrustManagers()[0]).getAcceptedIssuers()) {
          both.setCertificateEntry("certificate-" + both.size(), each);
        }
      }
      trust.init(both);
      return new TrustedCertificates(trust);
    } catch (IOException | GeneralSecurityException e) {
      throw new UserErrorException("the JDK's trust store cannot be read: " + e.getMessage(), e);
    }
  }

  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no TLS: " + e.getMessage(), e);
    }
  }
}
