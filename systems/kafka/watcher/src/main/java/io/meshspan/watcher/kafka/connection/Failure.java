package io.meshspan.watcher.kafka.connection;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains an exception without quoting it: Kafka's messages contain passwords and URLs. */
record Failure(String reason, String advice) {
  /** Each rule is "pattern => reason; advice". The first that matches an exception applies. */
  private static final String RULES =
      """
      (?:Class |No LoginModule found for |ClassNotFoundException: )(\\w+\\.[\\w.]+) =>
        the class $1 is missing; add its jar with --login-jar
      Could not read properties|Could not list => a config provider cannot read its file; check the path
      for configuration ([a-z.]+) => the value of $1 is invalid; correct it
      (?:NoSuchFile|AccessDenied)Exception: ([^,=]+) => the file $1 cannot be read; check the path
      JAAS|Configuration Error => sasl.jaas.config or the JAAS file is missing or invalid; write
        MODULE required username="NAME" password="PASSWORD";
      UnrecoverableKey|BadPadding => the password of a store or key is wrong; check ssl.*.password
      SSL (key|trust) ?store|PEM => a key store or trust store is invalid; check its type and password
      enabled mechanisms are \\[([\\w, -]+)] => the listener enables only $1; change sasl.mechanism
      IllegalSaslState => the listener does not use SASL; remove SASL_ from security.protocol
      SaslAuthentication => the broker refuses the login; check the user name and password, or the token
      Received fatal alert: \\w*(certificate|unknown_ca) =>
        the client certificate is missing or refused; check ssl.keystore.location
      Certificate(Expired|NotYetValid) => the broker's certificate is expired or not yet valid; renew it
      No (subject alternative|name matching) =>
        the broker's certificate is for another host name; use a name that it lists
      PKIX|trustAnchors => the broker's certificate is not trusted; check ssl.truststore.location
      SslAuthentication => the TLS handshake fails; check ssl.enabled.protocols and the key store
      LoginException => the token endpoint or login service refuses or cannot be reached; check its
        address and the client's credentials
      UnknownHost => the host is unknown; check its name
      ConnectException => the connection is refused; check the port, and that the broker runs
      Timeout|Disconnect|NoRouteToHost => no broker answers; check the address and firewalls
      Authorization => a right is missing; check the ACLs
      """;

  static Failure of(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(20).toList();
    String text = String.join(",", causes.stream().map(Throwable::toString).toList());
    for (String line : RULES.replace("\n  ", " ").lines().toList()) {
      String[] rule = line.split(" => |; ", 3);
      Matcher match = Pattern.compile("(?s).*?(?:" + rule[0] + ").*").matcher(text);
      if (match.matches()) {
        return new Failure(match.replaceFirst(rule[1]), rule[2]);
      }
    }
    String type = causes.get(causes.size() - 1).getClass().getSimpleName();
    return new Failure("the client reports " + type, "Kafka's own tools show the details");
  }

  static String describe(Throwable e) {
    return e instanceof ConnectionException ? e.getMessage() : of(e).reason + "; " + of(e).advice;
  }
}
