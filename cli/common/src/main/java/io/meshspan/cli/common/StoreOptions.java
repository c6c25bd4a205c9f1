package io.meshspan.cli.common;

import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.SecretFile;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options to store spans in ClickHouse. */
public final class StoreOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  // A string, since picocli repeats a value that its converter rejects.
  @Option(
      names = "--store",
      paramLabel = "clickhouse=URL,URL",
      description =
          "Stores spans in ClickHouse, which any number of backends can share. Name the HTTP"
              + " interface of every server, such as http://ch-1:8123.")
  private List<String> stores = new ArrayList<>();

  @Option(
      names = "--store-database",
      paramLabel = "NAME",
      description = "With --store: the database. Created if missing (default: meshspan).")
  private String database;

  @Option(
      names = "--store-user",
      paramLabel = "NAME",
      description = "With --store: the user (default: default).")
  private String user;

  @Option(
      names = "--store-password-file",
      paramLabel = "FILE",
      description =
          "With --store: file with the user's password. Other users must not be able to read it"
              + " (default: no password).")
  private Path passwordFile;

  @Option(
      names = "--store-ca-cert",
      paramLabel = "FILE",
      description =
          "With --store and https URLs: certificate of the servers or their issuer in PEM, if the"
              + " JDK does not trust it.")
  private Path caCertificate;

  StoreOptions() {}

  /** Empty without {@code --store}. Invalid options are usage errors. */
  public Optional<ClickHouseOptions> clickHouse() {
    if (stores.isEmpty()) {
      if (Stream.of(database, user, passwordFile, caCertificate).anyMatch(each -> each != null)) {
        throw invalid(
            "--store-database, --store-user, --store-password-file and --store-ca-cert need --store clickhouse=URL");
      }
      return Optional.empty();
    }
    List<URI> urls = urls();
    ClickHouseOptions defaults = ClickHouseOptions.of(urls);
    ClickHouseOptions options =
        new ClickHouseOptions(
            urls,
            defaults.database(),
            user == null ? defaults.user() : user(),
            passwordFile == null ? defaults.password() : password(),
            tls(urls),
            defaults.keepFor());
    try {
      return Optional.of(database == null ? options : options.withDatabase(database));
    } catch (IllegalArgumentException e) {
      throw invalid("--store-database: " + e.getMessage());
    }
  }

  /** Where spans are, for a sentence. */
  public static String place(ClickHouseOptions options) {
    return "ClickHouse, database %s, at %s"
        .formatted(
            options.database(),
            options.urls().stream().map(URI::toString).collect(Collectors.joining(", ")));
  }

  private List<URI> urls() {
    if (stores.size() > 1) {
      throw invalid("--store: specify it once, with all URLs: clickhouse=URL,URL");
    }
    try {
      return ClickHouseUrls.parse(stores.get(0));
    } catch (IllegalArgumentException e) {
      throw invalid("--store: " + e.getMessage());
    }
  }

  private String user() {
    if (!user.matches("[^:\\p{Cc}]+")) {
      throw invalid(
          "--store-user: must be a name without a colon; put the password into --store-password-file");
    }
    return user;
  }

  private String password() {
    String text;
    try {
      text = SecretFile.readSecret("--store-password-file", passwordFile);
    } catch (AccessException e) {
      throw invalid(e.getMessage());
    }
    String password = text.replaceFirst("[\\r\\n]+\\z", "");
    if (!password.matches("\\P{Cc}+")) {
      throw invalid(
          "--store-password-file: "
              + passwordFile
              + " must contain the password, on a single line");
    }
    return password;
  }

  private Optional<SSLContext> tls(List<URI> urls) {
    if (caCertificate == null) {
      return Optional.empty();
    }
    if (urls.stream().anyMatch(url -> !url.getScheme().equals("https"))) {
      throw invalid("--store-ca-cert: every URL of --store must begin with https://");
    }
    return Optional.of(
        TrustedCertificates.read("--store-ca-cert", caCertificate, command.commandLine())
            .context());
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
