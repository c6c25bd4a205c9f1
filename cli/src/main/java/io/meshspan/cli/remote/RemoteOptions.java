package io.meshspan.cli.remote;

import io.meshspan.cli.common.TrustedCertificates;
import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options to connect to a backend. */
public final class RemoteOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "File with a token of the backend. Of several, one a line, the first is used.")
  private Path tokenFile;

  @Option(
      names = "--ca-cert",
      paramLabel = "FILE",
      description =
          "Certificate of the backend or its issuer in PEM, if the JDK does not trust it.")
  private Path caCertificate;

  RemoteOptions() {}

  /** For a command that declares these options itself. */
  public RemoteOptions(CommandSpec command, Optional<Path> token, Optional<Path> certificate) {
    this.command = command;
    this.tokenFile = token.orElse(null);
    this.caCertificate = certificate.orElse(null);
  }

  /** Creates a client of the backend at this address. Invalid options are usage errors. */
  public RemoteBackend connect(URI endpoint) {
    if (endpoint.getHost() == null
        || !("http".equals(endpoint.getScheme()) || "https".equals(endpoint.getScheme()))) {
      String example =
          Objects.toString(command.findOption("--endpoint").defaultValue(), "http://host:4318");
      throw invalid("--endpoint: \"" + endpoint + "\" is not an address like " + example);
    }
    return new RemoteBackend(endpoint, currentToken(), trust().map(TrustedCertificates::context));
  }

  /** Reads the file for each request, so that a command that runs for long notices a new token. */
  private Supplier<Optional<String>> currentToken() {
    AtomicReference<Optional<String>> last = new AtomicReference<>(token());
    if (tokenFile == null || !Files.isRegularFile(tokenFile)) {
      return last::get; // a pipe can be read only once
    }
    return () -> {
      try {
        last.set(token());
      } catch (ParameterException e) {
        // The file is being replaced. The backend decides whether the last token is still valid.
      }
      return last.get();
    };
  }

  public Optional<String> token() {
    return Optional.ofNullable(tokenFile).map(this::readToken);
  }

  /** The certificates to trust instead of the JDK's; empty without {@code --ca-cert}. */
  public Optional<TrustedCertificates> trust() {
    return Optional.ofNullable(caCertificate)
        .map(file -> TrustedCertificates.read("--ca-cert", file, command.commandLine()));
  }

  private String readToken(Path file) {
    try {
      String token =
          TextFile.read(file)
              .lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .findFirst()
              .orElse("");
      if (token.matches("[!-~]+")) {
        return token;
      }
    } catch (NotTextException e) {
      throw invalid("--token-file: " + file + ": " + e.getMessage());
    } catch (IOException e) {
      throw invalid("--token-file: cannot read " + file + ": check that it exists and is readable");
    }
    throw invalid("--token-file: " + file + " must begin with a token, on a line of its own");
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
