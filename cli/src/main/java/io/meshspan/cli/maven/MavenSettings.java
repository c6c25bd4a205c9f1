package io.meshspan.cli.maven;

import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The parts of a user's {@code ~/.m2/settings.xml} that downloads need. */
public final class MavenSettings {
  private static final String CENTRAL = "central";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(?:env\\.(\\w+)|user\\.home)}");

  private final Path home;
  private final Map<String, String> environment;
  private final Optional<Element> root;

  private MavenSettings(Path home, Map<String, String> environment, Optional<Element> root) {
    this.home = home;
    this.environment = environment;
    this.root = root;
  }

  record Mirror(String url, Optional<Credentials> credentials) {}

  /**
   * Reads the settings of a user. A missing file has no settings.
   *
   * @throws UserErrorException if the file is not XML
   */
  public static MavenSettings read(Path home, Map<String, String> environment) {
    Path file = fileIn(home);
    if (!Files.isRegularFile(file)) {
      return new MavenSettings(home, environment, Optional.empty());
    }
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // the default one prints errors
      Element root = parser.parse(file.toFile()).getDocumentElement();
      return new MavenSettings(home, environment, Optional.of(root));
    } catch (IOException | SAXException | ParserConfigurationException e) {
      throw new UserErrorException(
          "cannot read " + file + " (" + e.getMessage() + "): correct or remove the file", e);
    }
  }

  private static Path fileIn(Path home) {
    return home.resolve(".m2").resolve("settings.xml");
  }

  Path file() {
    return fileIn(home);
  }

  /** The folder in which Maven keeps its downloads. It may not exist. */
  public Path localRepository() {
    return root.flatMap(settings -> text(settings, "localRepository"))
        .map(Path::of)
        .orElse(home.resolve(".m2").resolve("repository"));
  }

  /** The mirror of Maven Central. As in Maven, one that names it wins over a pattern. */
  Optional<Mirror> mirror() {
    return entries("mirrors", "mirror")
        .filter(mirror -> text(mirror, "mirrorOf").equals(Optional.of(CENTRAL)))
        .findFirst()
        .or(() -> entries("mirrors", "mirror").filter(this::coversCentral).findFirst())
        .map(
            mirror ->
                new Mirror(
                    text(mirror, "url").orElse(""), text(mirror, "id").flatMap(this::login)));
  }

  private boolean coversCentral(Element mirror) {
    List<String> patterns = List.of(text(mirror, "mirrorOf").orElse("").split("\\s*,\\s*"));
    return !patterns.contains("!" + CENTRAL)
        && Stream.of(CENTRAL, "*", "external:*").anyMatch(patterns::contains);
  }

  private Optional<Credentials> login(String id) {
    return entries("servers", "server")
        .filter(server -> text(server, "id").equals(Optional.of(id)))
        .findFirst()
        .flatMap(this::credentials);
  }

  /** The first active proxy for a URL. As in Maven, one for HTTP also serves HTTPS. */
  Optional<HttpProxy> proxyFor(URI target) {
    return Stream.of(target.getScheme(), "http")
        .flatMap(this::activeProxies)
        .filter(proxy -> !isExempt(target.getHost(), text(proxy, "nonProxyHosts").orElse("")))
        .findFirst()
        .map(this::toProxy);
  }

  private Stream<Element> activeProxies(String protocol) {
    return entries("proxies", "proxy")
        .filter(proxy -> Boolean.parseBoolean(text(proxy, "active").orElse("true")))
        .filter(proxy -> text(proxy, "protocol").orElse("http").equalsIgnoreCase(protocol));
  }

  private static boolean isExempt(String host, String patterns) {
    return Stream.of(patterns.split("\\s*[|,]\\s*"))
        .anyMatch(
            pattern -> host.matches("(?i)" + Pattern.quote(pattern).replace("*", "\\E.*\\Q")));
  }

  private HttpProxy toProxy(Element proxy) {
    Optional<String> host = text(proxy, "host");
    String port = text(proxy, "port").orElse("8080");
    if (host.isEmpty() || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
      throw new UserErrorException(file() + ": a <proxy> needs a <host>, and a <port> up to 65535");
    }
    return new HttpProxy(host.get(), Integer.parseInt(port), credentials(proxy));
  }

  private Optional<Credentials> credentials(Element parent) {
    return text(parent, "username")
        .map(user -> new Credentials(user, text(parent, "password").orElse("")));
  }

  private Stream<Element> entries(String list, String entry) {
    return root.stream()
        .flatMap(settings -> children(settings, list))
        .flatMap(each -> children(each, entry));
  }

  private Optional<String> text(Element parent, String name) {
    return children(parent, name)
        .findFirst()
        .map(child -> interpolate(child.getTextContent().strip()))
        .filter(value -> !value.isEmpty());
  }

  private String interpolate(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? home.toString()
                        : environment.getOrDefault(found.group(1), found.group())));
  }

  private static Stream<Element> children(Element parent, String name) {
    NodeList nodes = parent.getChildNodes();
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(node -> node instanceof Element && node.getNodeName().equals(name))
        .map(Element.class::cast);
  }
}
