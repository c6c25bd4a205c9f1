package io.meshspan.cli.maven;

import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** Maven Central or a mirror of it, and the proxy that leads there. */
public final class RemoteRepository {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String MIRROR_VARIABLE = "MVNW_REPOURL";

  private final URI url;
  private final Optional<Credentials> credentials;
  private final Optional<HttpProxy> proxy;
  private final Authenticator authenticator = new Login();

  private RemoteRepository(URI url, Optional<Credentials> credentials, Optional<HttpProxy> proxy) {
    this.url = url;
    this.credentials = credentials;
    this.proxy = proxy;
  }

  /**
   * Selects the first of: the option, {@code MVNW_REPOURL}, the mirror in Maven's settings, Maven
   * Central. The proxy is that of Maven's settings, the environment, or the JVM.
   *
   * @param option value of {@code --repository}
   * @throws UserErrorException if the selected URL or proxy is invalid
   */
  public static RemoteRepository select(
      Optional<String> option, MavenSettings settings, Map<String, String> environment) {
    String variable = environment.getOrDefault(MIRROR_VARIABLE, "");
    Optional<MavenSettings.Mirror> mirror = settings.mirror();
    Optional<Credentials> ofMirror = Optional.empty();
    URI url;
    if (option.isPresent()) {
      url = parse("--repository", option.get());
    } else if (!variable.isBlank()) {
      url = parse(MIRROR_VARIABLE, variable);
    } else if (mirror.isPresent()) {
      url = parse("the mirror in " + settings.file(), mirror.get().url());
      ofMirror = mirror.get().credentials();
    } else {
      url = parse("Maven Central", central());
    }
    return new RemoteRepository(
        url,
        ofMirror.or(() -> Credentials.in(url)),
        settings.proxyFor(url).or(() -> HttpProxy.fromEnvironment(url, environment)));
  }

  private static String central() {
    try (InputStream in = RemoteRepository.class.getResourceAsStream("central.properties")) {
      Properties properties = new Properties();
      properties.load(in);
      return properties.getProperty("url");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static URI parse(String source, String text) {
    // Does not quote the value, which may contain a password.
    String invalid = source + ": must be a URL like https://repository.example/maven2";
    try {
      URI url = new URI(text.strip().replaceAll("/+$", ""));
      if (url.getHost() == null
          || url.getPort() > 65_535
          || !Set.of("http", "https").contains(String.valueOf(url.getScheme()))) {
        throw new UserErrorException(invalid);
      }
      return url;
    } catch (URISyntaxException e) {
      throw new UserErrorException(invalid, e);
    }
  }

  /** Prepares a request for a file, from a position in bytes on. */
  HttpURLConnection request(Artifact artifact, long from) throws IOException {
    URL file = URI.create(address() + "/" + artifact.path()).toURL();
    HttpURLConnection connection =
        (HttpURLConnection)
            (proxy.isPresent() ? file.openConnection(through(proxy.get())) : file.openConnection());
    connection.setConnectTimeout((int) TIMEOUT.toMillis());
    connection.setReadTimeout((int) TIMEOUT.toMillis());
    connection.setAuthenticator(authenticator);
    connection.setRequestProperty("Accept", "*/*");
    if (from > 0) {
      connection.setRequestProperty("Range", "bytes=" + from + "-");
    }
    return connection;
  }

  private static Proxy through(HttpProxy proxy) {
    if (proxy.credentials().isPresent()) {
      // By default the JDK sends no password to a proxy for HTTPS; Maven does.
      System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }
    return new Proxy(
        Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
  }

  private String address() {
    String port = url.getPort() < 0 ? "" : ":" + url.getPort();
    return url.getScheme() + "://" + url.getHost() + port + url.getRawPath();
  }

  /** The URL and the proxy, without passwords. */
  @Override
  public String toString() {
    return address()
        + proxy.map(each -> " through the proxy " + each.host() + ":" + each.port()).orElse("");
  }

  /** Gives the repository's password to no other host that a redirect leads to. */
  private final class Login extends Authenticator {
    @Override
    protected PasswordAuthentication getPasswordAuthentication() {
      Optional<Credentials> login =
          getRequestorType() == RequestorType.PROXY
              ? proxy.flatMap(HttpProxy::credentials)
              : credentials.filter(each -> url.getHost().equalsIgnoreCase(getRequestingHost()));
      return login.map(Credentials::toAuthentication).orElse(null);
    }
  }
}
