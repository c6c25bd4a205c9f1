package io.meshspan.watcher.kafka.connection;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains an exception without quoting it: Kafka's messages contain passwords and URLs. */
record Failure(String reason, String advice) {
  /** The reason may refer to a group of the pattern. */
  private record Rule(String pattern, String reason, String advice) {}

  /** The first that matches an exception applies. */
  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "(?:Class |No LoginModule found for |ClassNotFoundException: )(\\w+\\.[\\w.]+)",
              "the class $1 is missing",
              "add its jar with --login-jar"),
          new Rule(
              "Could not read properties|Could not list",
              "a config provider cannot read its file",
              "check the path"),
          new Rule("for configuration ([a-z.]+)", "the value of $1 is invalid", "correct it"),
          new Rule(
              "(?:NoSuchFile|AccessDenied)Exception: ([^,=]+)",
              "the file $1 cannot be read",
              "check the path"),
          new Rule(
              "JAAS|Configuration Error",
              "sasl.jaas.config or the JAAS file is missing or invalid",
              "write MODULE required username=\"NAME\" password=\"PASSWORD\";"),
          new Rule(
              "UnrecoverableKey|BadPadding",
              "the password of a store or key is wrong",
              "check ssl.*.password"),
          new Rule(
              "SSL (key|trust) ?store|PEM",
              "a key store or trust store is invalid",
              "check its type and password"),
          new Rule(
              "enabled mechanisms are \\[([\\w, -]+)]",
              "the listener enables only $1",
              "change sasl.mechanism"),
          new Rule(
              "IllegalSaslState",
              "the listener does not use SASL",
              "remove SASL_ from security.protocol"),
          new Rule(
              "SaslAuthentication",
              "the broker refuses the login",
              "check the user name and password, or the token"),
          new Rule(
              "Received fatal alert: \\w*(certificate|unknown_ca)",
              "the client certificate is missing or refused",
              "check ssl.keystore.location"),
          new Rule(
              "Certificate(Expired|NotYetValid)",
              "the broker's certificate is expired or not yet valid",
              "renew it"),
          new Rule(
              "No (subject alternative|name matching)",
              "the broker's certificate is for another host name",
              "use a name that it lists"),
          new Rule(
              "PKIX|trustAnchors",
              "the broker's certificate is not trusted",
              "check ssl.truststore.location"),
          new Rule(
              "SslAuthentication",
              "the TLS handshake fails",
              "check ssl.enabled.protocols and the key store"),
          new Rule(
              "LoginException",
              "the token endpoint or login service refuses or cannot be reached",
              "check its address and the client's credentials"),
          new Rule("UnknownHost", "the host is unknown", "check its name"),
          new Rule(
              "ConnectException",
              "the connection is refused",
              "check the port, and that the broker runs"),
          new Rule(
              "Timeout|Disconnect|NoRouteToHost",
              "no broker answers",
              "check the address and firewalls"),
          new Rule(
              "BufferUnderflow|SchemaException|Error reading|non-nullable field",
              "the answer has malformed data, such as a client's assignment",
              "upgrade that client"),
          new Rule("Authorization", "a right is missing", "check the ACLs"));

  static Failure of(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(20).toList();
    String text = String.join(",", causes.stream().map(Throwable::toString).toList());
    for (Rule rule : RULES) {
      Matcher match = Pattern.compile("(?s).*?(?:" + rule.pattern() + ").*").matcher(text);
      if (match.matches()) {
        return new Failure(match.replaceFirst(rule.reason()), rule.advice());
      }
    }
    String type = causes.get(causes.size() - 1).getClass().getSimpleName();
    return new Failure("the client reports " + type, "Kafka's own tools show the details");
  }

  static String describe(Throwable e) {
    return e instanceof ConnectionException ? e.getMessage() : of(e).reason + "; " + of(e).advice;
  }
}
