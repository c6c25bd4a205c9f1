package io.meshspan.store.node;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a client, producer or consumer span, from its attributes. Findings and the service
 * map both use it to name dependencies that send no spans.
 *
 * @param name such as {@code PostgreSQL orders} or {@code maps.example:8443}
 * @param address host and port; "" if unknown
 */
@SuppressWarnings("EnumOrdinal") // an index within this class
public record CallTarget(Type type, String name, String address) {
  public enum Type {
    DATABASE,
    QUEUE,
    /** Any other server. It may be a service that sends spans. */
    SERVER
  }

  private enum Field {
    DATABASE_SYSTEM("db.system.name", "db.system"),
    DATABASE("db.namespace", "db.name"),
    MESSAGING_SYSTEM("messaging.system.name", "messaging.system"),
    DESTINATION(
        "messaging.destination.template",
        AttributeNames.MESSAGING_DESTINATION_NAME,
        "messaging.destination"),
    TEMPORARY("messaging.destination.temporary", "messaging.destination.anonymous"),
    PEER("server.service.name", "service.peer.name", "peer.service"),
    HOST("server.address", "net.peer.name", "network.peer.address", "net.sock.peer.addr"),
    PORT("server.port", "net.peer.port", "network.peer.port", "net.sock.peer.port"),
    URL("url.full", "http.url"),
    RPC_SERVICE("rpc.service");

    /** In order of precedence, current conventions first. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> keys;

    Field(String... keys) {
      this.keys = List.of(keys);
    }
  }

  private record Key(int field, int rank) {}

  private static final int FIELDS = Field.values().length;
  private static final int MAX_NAME = 200;
  private static final Map<String, Key> KEYS = new HashMap<>();

  /** A statement's operation, database and table, or a name of Go's otelsql: sql.conn.query. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:SELECT|INSERT|UPDATE|DELETE|MERGE)(?: (?:([\\w$-]+)\\.)?[\\w$-]+)?|sql\\.[a-z_.]+");

  private static final Map<String, String> PRODUCTS =
      Map.ofEntries(
          Map.entry("postgresql", "PostgreSQL"),
          Map.entry("mysql", "MySQL"),
          Map.entry("mariadb", "MariaDB"),
          Map.entry("microsoft.sql_server", "SQL Server"),
          Map.entry("mssql", "SQL Server"),
          Map.entry("oracle.db", "Oracle"),
          Map.entry("sqlite", "SQLite"),
          Map.entry("h2database", "H2"),
          Map.entry("other_sql", "SQL"),
          Map.entry("mongodb", "MongoDB"),
          Map.entry("clickhouse", "ClickHouse"),
          Map.entry("cockroachdb", "CockroachDB"),
          Map.entry("opensearch", "OpenSearch"),
          Map.entry("aws.dynamodb", "DynamoDB"),
          Map.entry("dynamodb", "DynamoDB"),
          Map.entry("rabbitmq", "RabbitMQ"),
          Map.entry("activemq", "ActiveMQ"),
          Map.entry("rocketmq", "RocketMQ"),
          Map.entry("jms", "JMS"),
          Map.entry("nats", "NATS"),
          Map.entry("aws_sqs", "SQS"),
          Map.entry("aws.sns", "SNS"),
          Map.entry("gcp_pubsub", "Pub/Sub"));

  static {
    for (Field field : Field.values()) {
      for (String key : field.keys) {
        KEYS.put(key, new Key(field.ordinal(), field.keys.indexOf(key)));
      }
    }
  }

  public CallTarget {
    name = name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name;
  }

  /** Whether {@link #of} reads attributes with this key. */
  public static boolean reads(String key) {
    return KEYS.containsKey(key);
  }

  /** The keys of all attributes that {@link #of} reads, sorted. */
  public static List<String> keys() {
    return KEYS.keySet().stream().sorted().toList();
  }

  /** Returns empty if the span does not name its target. */
  public static Optional<CallTarget> of(Span span) {
    String[] values = read(span.attributes());
    String address = address(values);
    String system = get(values, Field.DATABASE_SYSTEM);
    if (!system.isEmpty()) {
      // Redis numbers its databases, which says nothing to a reader.
      String database = get(values, Field.DATABASE);
      boolean isNamed = !database.chars().allMatch(Character::isDigit);
      return Optional.of(
          new CallTarget(Type.DATABASE, named(system, isNamed ? database : address), address));
    }
    system = get(values, Field.MESSAGING_SYSTEM);
    if (!system.isEmpty()) {
      boolean isTemporary = get(values, Field.TEMPORARY).equals("true");
      String queue = isTemporary ? "" : get(values, Field.DESTINATION);
      return Optional.of(new CallTarget(Type.QUEUE, named(system, queue), address));
    }
    String name = get(values, Field.PEER);
    name = name.isEmpty() ? address : name;
    name = name.isEmpty() ? get(values, Field.RPC_SERVICE) : name;
    return name.isEmpty()
        ? ofStatement(span)
        : Optional.of(new CallTarget(Type.SERVER, name, address));
  }

  /** Returns the name that {@link #of} gives to a destination of a messaging system. */
  public static String queueName(String system, String destination) {
    return new CallTarget(Type.QUEUE, named(system, destination), "").name();
  }

  private static Optional<CallTarget> ofStatement(Span span) {
    Matcher statement = STATEMENT.matcher(span.name());
    // DELETE alone is more often HTTP's method.
    if (span.kind() != SpanKind.CLIENT || !statement.matches() || span.name().equals("DELETE")) {
      return Optional.empty();
    }
    String name = statement.group(1) == null ? "SQL" : "SQL " + statement.group(1);
    return Optional.of(new CallTarget(Type.DATABASE, name, ""));
  }

  private static String[] read(List<Attribute> attributes) {
    String[] values = new String[FIELDS];
    int[] ranks = new int[FIELDS];
    Arrays.fill(values, "");
    for (int i = 0; i < attributes.size(); i++) {
      Key key = KEYS.get(attributes.get(i).key());
      if (key != null && (values[key.field()].isEmpty() || key.rank() < ranks[key.field()])) {
        values[key.field()] = attributes.get(i).value().text().strip();
        ranks[key.field()] = key.rank();
      }
    }
    return values;
  }

  private static String get(String[] values, Field field) {
    return values[field.ordinal()];
  }

  private static String address(String[] values) {
    String host = get(values, Field.HOST);
    String port = get(values, Field.PORT);
    String address =
        host.isEmpty()
            ? authority(get(values, Field.URL))
            : port.isEmpty() ? host : host + ":" + port;
    return address.endsWith(":80") || address.endsWith(":443")
        ? address.substring(0, address.lastIndexOf(':'))
        : address;
  }

  /** Host and port of a URL, without user and password; "" if it has none. */
  private static String authority(String url) {
    int scheme = url.indexOf("://");
    if (scheme < 0) {
      return "";
    }
    int end = scheme + 3;
    while (end < url.length() && "/?#".indexOf(url.charAt(end)) < 0) {
      end++;
    }
    return url.substring(Math.max(scheme + 3, url.lastIndexOf('@', end - 1) + 1), end);
  }

  private static String named(String system, String instance) {
    String product = PRODUCTS.get(system);
    if (product == null) {
      product = Character.toUpperCase(system.charAt(0)) + system.substring(1);
    }
    return instance.isEmpty() ? product : product + " " + instance;
  }
}
