package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A user error is one line that names it. The commands run in this process. */
final class UserErrorsTest {
  /** Too long for DNS, so no server is asked. */
  private static final String NO_HOST = "x".repeat(64) + ".invalid";

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments("an unknown flag", List.of("up", "--port-ofset", "5"), "--port-offset"),
        arguments("an unknown command", List.of("dmeo"), "\"dmeo\"; did you mean demo?"),
        arguments("an unknown command of a command", List.of("fault", "strat"), "start?"),
        arguments("no command", List.of(), "demo"),
        arguments("an offset that is no number", List.of("up", "--port-offset", "x"), "\"x\""),
        arguments("a negative offset", List.of("up", "--port-offset", "-1"), "-1"),
        arguments("an offset too large", List.of("up", "--port-offset", "60000"), "60000"),
        arguments("a listen flag mistyped", List.of("up", "--lisen", "::"), "--listen"),
        arguments(
            "beyond loopback without a word", List.of("up", "--listen", "0.0.0.0"), "--token-file"),
        arguments("beyond loopback, IPv6", List.of("up", "--listen", "::"), "--insecure"),
        arguments("no address", List.of("up", "--listen", NO_HOST), "\"" + NO_HOST + "\""),
        arguments(
            "an address of another machine",
            List.of("up", "--listen", "192.0.2.7", "--insecure"),
            "no address 192.0.2.7"),
        arguments("no token file", List.of("up", "--token-file", "nowhere"), "no file nowhere"),
        arguments("a certificate alone", List.of("up", "--tls-cert", "nowhere"), "--tls-key"),
        arguments("a key alone", List.of("up", "--tls-key", "nowhere"), "--tls-cert"),
        arguments("no strategies", List.of("up", "--sampling", "nowhere"), "no file nowhere"),
        arguments("a time to keep", List.of("up", "--keep-for", "2 weeks"), "90m, 36h or 14d"),
        arguments("a size to keep", List.of("up", "--keep-bytes", "20x"), "512m, 20g or 1t"),
        arguments("too few bytes", List.of("up", "--keep-bytes", "10m"), "at least 256m"),
        arguments(
            "no durability", List.of("up", "--durability", "often"), "neither sync nor interval"),
        arguments("a time in memory", List.of("up", "--in-memory", "--keep-for=1d"), "takes no"),
        arguments("bytes in memory", List.of("up", "--in-memory", "--keep-bytes=1g"), "takes no"),
        arguments("syncs of memory", List.of("up", "--in-memory", "--durability=sync"), "takes no"),
        arguments("memory and disk", List.of("up", "--in-memory", "--data=d"), "takes no --data"),
        arguments("memory and ClickHouse", onClickHouse("--in-memory"), "--in-memory takes no"),
        arguments(
            "a store's native port", List.of("up", "--store", "clickhouse=http://ch:9000"), "8123"),
        arguments("two stores", onClickHouse("--data", "d"), "--data and --store"),
        arguments("a store twice", onClickHouse("--store", "clickhouse=http://b:8123"), "once"),
        arguments("bytes of ClickHouse", onClickHouse("--keep-bytes", "1g"), "--keep-for"),
        arguments(
            "syncs of ClickHouse", onClickHouse("--durability", "sync"), "not apply with --store"),
        arguments("too long for ClickHouse", onClickHouse("--keep-for", "9999d"), "3650 days"),
        arguments("no database", onClickHouse("--store-database", "a;b"), "--store-database: "),
        arguments("a user with a password", onClickHouse("--store-user", "a:b"), "-password-file"),
        arguments("no password file", onClickHouse("--store-password-file", "x"), "no file x"),
        arguments("trust without TLS", onClickHouse("--store-ca-cert", "x"), "https://"),
        arguments("a user of no store", List.of("up", "--store-user", "a"), "need --store"),
        arguments("a demo on no store", List.of("demo", "--store", "ch"), "must be clickhouse="),
        arguments(
            "a link without an id", List.of("up", "--trace-link", "http://a/"), "put {traceId}"),
        arguments(
            "a logs link with an unknown placeholder",
            List.of("up", "--logs-link", "http://a/{trace_id}"),
            "{trace_id} is unknown; use {traceId}"),
        arguments(
            "a link to a script",
            List.of("up", "--trace-link", "javascript:{traceId}"),
            "https://"),
        arguments(
            "a link with a password",
            List.of("up", "--trace-link", "http://a:b@c/{traceId}"),
            "password"),
        arguments("a host with a port", List.of("up", "--host", "a:80"), "\"a:80\""),
        arguments("an export flag mistyped", List.of("export", "--servce", "a", "-"), "--service"),
        arguments(
            "an import flag mistyped", List.of("import", "--endpont", "a", "-"), "--endpoint"),
        arguments("no file to export to", List.of("export"), "FILE"),
        arguments("no file to import", List.of("import"), "FILE"),
        arguments("all of an hour", List.of("export", "--all", "--since", "1h", "-"), "--all"),
        arguments("no format", List.of("export", "--format", "xml", "-"), "jaeger-json"),
        arguments("no trace id", List.of("export", "--trace", "xyz", "-"), "\"xyz\""),
        arguments("no address", List.of("import", "--endpoint", "localhost:4318", "-"), "http://"),
        arguments(
            "a choice twice",
            List.of("export", "--trace", "1", "--service", "a", "-"),
            "--service"),
        arguments("a time without sense", List.of("demo", "--for", "90x"), "90x"),
        arguments("too few nodes", List.of("demo", "--nodes", "2"), "3 to 9"),
        arguments("too many nodes", List.of("demo", "--nodes", "12"), "3 to 9"),
        arguments("too short a life", List.of("demo", "--svid-lifetime", "1s"), "2s to 24h"),
        arguments(
            "programs nowhere", List.of("demo", "--ebpf", "cloud"), "auto, kernel, user, off"),
        arguments("a mesh that bursts", List.of("demo", "--rate", "51"), "1 to 50 a second"),
        arguments("nodes that are no number", List.of("demo", "--nodes", "five"), "five"),
        arguments("an unknown demo", List.of("demo", "kafak"), "\"kafak\": specify kafka"),
        arguments("nodes for Kafka", List.of("demo", "kafka", "--nodes", "5"), "--nodes: applies"),
        arguments("eBPF for Kafka", List.of("demo", "--ebpf", "off", "kafka"), "only to the mesh"),
        arguments("partitions for the mesh", List.of("demo", "--partitions", "6"), "demo kafka"),
        arguments("no partition", List.of("demo", "kafka", "--partitions", "0"), "1 to 1000"),
        arguments("too many records", List.of("demo", "kafka", "--rate", "1001"), "1 to 1000"),
        arguments("a node without a file", List.of("node"), "--config"),
        arguments("identities for nobody", List.of("identity", "--data", "d"), "--nodes"),
        arguments("load for nobody", List.of("load"), "--endpoint"),
        arguments("a check of nothing", List.of("check"), "ENDPOINT"),
        arguments("two checks", List.of("check", "http://a:1", "--profile", "a"), "--profile"),
        arguments("no protocol", List.of("check", "http://a:1", "--protocol", "x"), "zipkin"),
        arguments("a URL without a scheme", load("localhost:4317"), "http://localhost:4317"),
        arguments("a URL that is none", load("http://a b"), "http://a b"),
        arguments("a path for gRPC", load("http://localhost:4317/v1/traces"), "/v1/traces"),
        arguments("a rate of nothing", load("http://h:1", "--rate", "0"), "not 0"),
        arguments("a protocol of its own", load("http://h:1", "--protocol", "udp"), "\"udp\""),
        arguments("no such family", load("http://h:1", "--families", "raft,dht"), "\"dht\""),
        arguments("a mesh too small", load("http://h:1", "--nodes", "4"), "5 to 9"),
        arguments("a report nowhere", load("http://h:1", "--report", "none/r.json"), "r.json"));
  }

  private static List<String> onClickHouse(String... more) {
    return Stream.concat(
            Stream.of("up", "--store", "clickhouse=http://127.0.0.1:1"), Stream.of(more))
        .toList();
  }

  private static List<String> load(String endpoint, String... more) {
    return Stream.concat(Stream.of("load", "--endpoint", endpoint), Stream.of(more)).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  @Tag("slow")
  void anInvalidCommandIsReportedInOneLine(String name, List<String> arguments, String message) {
    assertThat(errorOf(arguments.toArray(String[]::new))).contains(message);
  }

  @ParameterizedTest
  @ValueSource(ints = {16_686, 16_685, 4_317, 4_318, 9_411, 14_268, 3_200})
  void aPortOfTheBackendInUseIsNamed(int port) throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    try (ServerSocket taken = listenOn(port + offset)) {
      assertThat(errorOf("up", "--in-memory", "--port-offset", "" + offset))
          .contains("" + taken.getLocalPort(), "--port-offset");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--store-password hunter2",
        "--store-password=hunter2",
        "--verbose --password hunter2",
        "--stor=clickhouse=http://a:hunter2@ch:8123",
        "--store clickhouse=http://a:hunter2@ch:8123",
        "--store clickhouse=http://ch:8123, http://a:hunter2@ch:8123",
        "--store clickhouse=http://ch:8123, http://ch:8123?password=hunter2"
      })
  void aMisplacedPasswordIsNotRepeated(String options) {
    assertThat(errorOf(("up " + options).split(" ", -1))).doesNotContain("hunter2");
  }

  /** Runs a command that must fail, and returns the line that it prints. */
  private static String errorOf(String... arguments) {
    CommandOutput output = CommandOutput.of(arguments);
    String message = output.err();
    assertThat(output.exitCode()).as("exit code").isIn(1, 2);
    assertThat(message.lines()).as(message).hasSize(1);
    assertThat(message).startsWith("meshspan").doesNotContain("Exception");
    return message;
  }

  private static ServerSocket listenOn(int port) throws Exception {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
