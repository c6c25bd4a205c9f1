package io.meshspan.agent.evidence.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.Guards;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.ConnectException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhraseFilterTest {
  private static final List<String> WORDS =
      List.of(
          "store in but found was of the after free for shelf lease orders file space with"
              .split(" "));

  private String redacted = "";
  private final KnownNames names = new KnownNames(() -> redacted);
  private final PhraseFilter filter = new PhraseFilter(names, Guards.files(), () -> 0);
  @TempDir Path directory;
  private URLClassLoader loader;

  @BeforeEach
  void load() throws IOException {
    loader = Shop.load(directory);
  }

  @AfterEach
  void close() throws IOException {
    loader.close();
  }

  @Test
  void keepsTheWordingOfEachKindOfFormat() {
    assertThat(Shop.messages("alice").stream().map(this::message))
        .containsExactly(
            "Cannot store … in 25 ms",
            "Expected … but found …",
            "Order … was refused",
            "Lost the lease of … after …",
            "Exceeded cart.max.items with …");
  }

  @Test
  void inAHurryItKeepsTheWordingOfTheInnermostClassAndNoData() {
    filter.setHurried(true);
    assertThat(Shop.messages("alice").stream().map(this::message))
        .contains("Order … was refused")
        .noneMatch(it -> it.contains("alice"));
    assertThat(Shop.literals(4).stream().map(this::stored)).containsOnly("Cannot store … in 25 ms");
  }

  @Test
  void removesConstantsThatAreData() {
    assertThat(Shop.literals(4).stream().map(this::stored)).containsOnly("Cannot store … in 25 ms");
    assertThat(Shop.constantsWithData().stream().map(this::message))
        .containsOnly("Login failed with …", "Login failed with password=…");
  }

  @Test
  void findsPhrasesAndErrorCodesElsewhereInTheJar() {
    var otherSite = List.of(new StackTraceElement(WholeText.class.getName(), "run", null, 1));
    assertThat(filter.message(Shop.remoteError("alice"), otherSite, loader))
        .isEqualTo("The warehouse has no room for … SHELF_FULL");
  }

  @ParameterizedTest
  @CsvSource({"'', 10.0.0.2", "runtime.tcp.address, …"})
  void keepsTheHostOfAPeerUnlessAddressesAreRedacted(String key, String sent) {
    redacted = key;
    names.addOwnAddress("10.0.0.2:7800");

    assertThat(stored("10.0.0.2")).isEqualTo("Cannot store " + sent + " in 25 ms");
    assertThat(stored("10.0.0.21")).isEqualTo("Cannot store … in 25 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "3.9.1, true",
    "4.1.9.Final, true",
    "2.1, true",
    "10.0.0.1, false",
    "1.4.1984, false",
    "31.01.30, false",
    "4711, false"
  })
  void keepsAVersionWhereTheProgramSpeaksOfOne(String value, boolean isKept) {
    assertThat(message(Shop.version(value)).contains(value)).isEqualTo(isKept);
    assertThat(message(Shop.conversion(value))).doesNotContain(value);
  }

  @Test
  void keepsRecordedNamesButNoUnknownWordThatHasOne() {
    record("messaging.destination.name", "orders");
    record("mesh.disk.directory", "/data");
    record("crdt.key", "alice");
    assertThat(stored("orders-3")).contains(" orders-3 ");
    assertThat(stored("/data/orders-3/alice")).contains(" /data/orders-3/… ");
    assertThat(stored("db/10.0.0.1:9092")).contains(" db/10.0.0.1:9092 ");
    assertThat(Stream.of("alice", "orders-alice", "/database", "10.0.0.1").map(this::stored))
        .containsOnly("Cannot store … in 25 ms");
  }

  @Test
  void removesNamesThatTheUserRedacts() {
    redacted = "messaging.*, mesh.client.address";
    record("replication.partitions.names", "orders-3");
    assertThat(Stream.of("orders-3", "/10.0.0.1:9092").map(this::stored))
        .containsOnly("Cannot store … in 25 ms");
  }

  @Test
  void keepsThePlatformsTexts() {
    assertThat(describe(new IOException("/home/alice (Permission denied)")).message())
        .isEqualTo("… Permission denied");
    for (Throwable thrown :
        List.of(
            new UnknownHostException("db-1: Name or service not known"),
            new NoClassDefFoundError("com/example/Driver"),
            catchThrowable(() -> loader.getParent().setDefaultAssertionStatus(true)))) {
      assertThat(describe(thrown).message()).isEqualTo(thrown.getMessage());
    }
  }

  @Test
  void readsAClassOnceItIsReadableAgain() throws IOException {
    URL file = directory.resolve("Shop.class").toUri().toURL();
    ClassLoader failing =
        new ClassLoader(null) {
          @Override
          public URL getResource(String name) {
            return name.endsWith("/Shop.class") ? file : null;
          }
        };
    String text = Shop.messages("Too many open files").get(0);
    assertThat(filter.message(text, Shop.SITE, failing)).isEqualTo("… Too many open files …");
    try (InputStream in = Shop.class.getResourceAsStream("Shop.class")) {
      Files.copy(in, directory.resolve("Shop.class"));
    }
    assertThat(filter.message(text, Shop.SITE, failing)).startsWith("Cannot store Too many");
  }

  @Test
  void survivesAFailingMessageAndALoopOfCauses() {
    Exception root =
        new Exception() {
          private static final long serialVersionUID = 1;

          @Override
          public String getMessage() {
            throw new StackOverflowError();
          }
        };
    Exception wrapper = Shop.failure("alice", root);
    root.initCause(wrapper);
    FilteredException whole = new WholeText().exception(Guards.copy(wrapper), null);
    assertThat(whole.type()).isEqualTo(root.getClass().getName());
    assertThat(whole.message()).isEqualTo("No shelf is free for alice");
  }

  @Test
  void limitsHugeTextsToOneShortLine() {
    for (String unit : List.of("a", "a.", "[", "/", "a\n\033")) {
      assertThat(stored(unit.repeat(1_000_000))).isEqualTo("Cannot store … in 25 ms");
    }
    assertThat(message("Broken pipe\n".repeat(999))).hasSize(300).doesNotContain("\n");
    assertThat(new WholeText().threadName("a\r\n\033b")).isEqualTo("a b");
  }

  @Test
  void keepsThePartsOfThreadNamesThatTheProgramBuilt() {
    assertThat(threadName("3")).isEqualTo("shop-checkout-3");
    assertThat(threadName("3 for alice")).isEqualTo("shop-checkout-3 …");
    assertThat(filter.threadName("pool-1-thread-12")).isEqualTo("pool-1-thread-12");
  }

  @ParameterizedTest
  @ValueSource(strings = {"anna.berg", "purple.monkey.dishwasher", "user_berg", "cart.anna"})
  void keepsASettingsNameOnlyIfTheProgramHasIt(String word) {
    assertThat(Shop.aboutSetting(word).stream().map(this::message))
        .containsExactly("Cannot load configuration …", "Unknown option …");
    assertThat(message(Shop.aboutSetting("cart.min.items").get(0))).endsWith(" cart.min.items");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TrialAndError", "anna.berg.NoException", "java.io.AnnaBergError"})
  void keepsAnExceptionsNameOnlyIfTheProgramHasIt(String word) {
    assertThat(stored(word)).isEqualTo("Cannot store … in 25 ms");
    for (String known : List.of("java.util.zip.ZipException", "SSLException", "OutOfStockError")) {
      assertThat(stored(known)).contains(known.replaceFirst(".*\\.", ""));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Mortimer, …",
    "AcmeClinicWorker-1, …",
    "BergThread, …",
    "Germain, …",
    "Timer-0, Timer-0",
    "ForkJoinPool.commonPool-worker-3, ForkJoinPool.commonPool-worker-3"
  })
  void keepsNoUnknownPrefixOfAGenericThreadName(String name, String sent) {
    assertThat(filter.threadName(name, Shop.SITE, loader)).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({
    "http-nio-8080-exec-3, http-nio-…-exec-3",
    "https-jsse-nio-127.0.0.1-29011-exec-7, https-jsse-nio-…-exec-7",
    "ajp-nio2-8009-exec-12, ajp-nio2-…-exec-12",
    "qtp1735600054-41, qtp…",
    "XNIO-1 task-4, XNIO-1 task-4",
    "nioEventLoopGroup-3-1, nioEventLoopGroup-3-1",
    "grpc-default-executor-0, grpc-default-executor-0",
    "lettuce-nioEventLoop-4-1, lettuce-nioEventLoop-4-1",
    "http-berg-exec-3, http-…-exec-3",
    "http-exec-3 for anna lettuce, http-exec-3 …",
    "password-lettuce, …",
    "x7nio9k, …"
  })
  void keepsAPoolsNameWithoutItsJar(String name, String sent) {
    var frame = new StackTraceElement("io.lettuce.core.RedisClient", "connect", null, -1);

    assertThat(filter.threadName(name, List.of(frame), null)).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({
    "'', /var/lib/shop, /var/lib/shop",
    "'', /home/anna, …",
    "mesh.disk.directory, /var/lib/shop, …"
  })
  void keepsAConfiguredDataDirectoryBeforeAnySpanHasIt(String hidden, String path, String sent) {
    TextFilter starting =
        new PhraseFilter(
            new KnownNames(() -> hidden, "/var/lib/shop"::equals), Guards.files(), () -> 0);

    assertThat(starting.message(Shop.messages(path).get(0), Shop.SITE, loader))
        .isEqualTo("Cannot store " + sent + " in 25 ms");
  }

  @Test
  void framesNameOnlyCode() {
    Throwable thrown = new IOException();
    thrown.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement(
              "tenant anna@example.com", "anna", "1", "Job", "run", "Job.java", 7),
          new StackTraceElement("Job", "run", "/home/anna/job.groovy", 8),
          new StackTraceElement("checkpoint for anna", "GET /users/anna", null, -1)
        });
    for (TextFilter each : List.of(filter, new WholeText())) {
      assertThat(each.exception(Guards.copy(thrown), loader).stacktrace())
          .contains("\tat Job.run(Job.java:7)")
          .doesNotContain("anna");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/203.0.113.77:51234, …",
    "anna.example.com/203.0.113.77:443, …",
    "/[2001:db8::7]:51234, …",
    "annas-laptop/10.0.0.7:51234, …/10.0.0.7:51234",
    "localhost/127.0.0.1:51234, localhost/127.0.0.1:51234",
    "/[fd00::7]:9092, /[fd00::7]:9092"
  })
  void removesAddressesThatMayBeAnEndUsers(String address, String sent) {
    assertThat(stored(address)).isEqualTo("Cannot store " + sent + " in 25 ms");
  }

  @Test
  void keepsAPublicAddressOfANodeOrOfAFailedConnect() {
    assertThat(message("Broken pipe from /203.0.113.77")).doesNotContain("203");
    assertThat(describe(new ConnectException("Connection refused: db/203.0.113.7:5432")).message())
        .endsWith("db/203.0.113.7:5432");
    record("replication.node.address", "203.0.113.8:7000");
    assertThat(stored("/203.0.113.8:7000")).contains("203.0.113.8:7000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sorry, too many clients already | 53300 | 0 | sorry, too many clients already [SQLSTATE"
            + " 53300 too many connections]",
        "Zeile mango fehlt | 23999 | 7 | [SQLSTATE 23999 integrity constraint violation, error 7]",
        "Unknown column 'the primary index' in list | | 1054 | Unknown column … in list [error"
            + " 1054]",
        "Access denied for user administrator | | 1045 | Access denied for user … [error 1045]",
        "message from server: 'Too many cats' | | 1040 | message from server: 'Too many … [error"
            + " 1040]",
        "the quota is exhausted | | 0 | the quota is exhausted",
        "the quota is not mango | | 0 | ''",
        "the master key | | 0 | ''"
      })
  void keepsAServersCodesAndWording(String text, String state, int code, String sent) {
    assertThat(describe(new SQLException(text, state, code)).message()).isEqualTo(sent);
  }

  @Test
  void keepsTheNodeAndTheTermOfAMessageAboutACluster() {
    assertThat(Shop.aboutCluster("1003", "52817").stream().map(this::message))
        .isEqualTo(Shop.aboutCluster("1003", "52817"));
    assertThat(Shop.aboutCluster("4711471", "4711471147").stream().map(this::message))
        .isEqualTo(Shop.aboutCluster("…", "…"));
  }

  @Test
  void keepsOnlyNumbersThatTheProgramLabelsAsQuantities() {
    assertThat(Shop.quantities("4711").stream().map(this::message))
        .isEqualTo(Shop.quantities("4711"));
    assertThat(Shop.otherNumbers("4711").stream().map(this::message))
        .noneMatch(it -> it.contains("4711"));
    assertThat(Stream.of("size=4711", "4711 bytes").map(this::stored))
        .noneMatch(it -> it.contains("4711"));
    for (String card : List.of("4111 1111 1111 1111", "4111-1111-1111-1111", "4111111111111111")) {
      assertThat(Shop.quantities(card).stream().map(this::message))
          .noneMatch(it -> it.contains("111"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "db.collection.name, orders, orders_pkey, orders_pkey",
    "messaging.destination.name, orders, orders-retry-3, orders-retry-3",
    "mesh.node.id, store-1, mango-store-1-mango, …-store-1-…",
    "mesh.node.id, store-1, store-12, …",
    "runtime.resources.names, volume /mnt/a, /mnt/a/mango, /mnt/a/…",
    "thread.name, till-8080-7, till-8080-12, till-8080-12"
  })
  void keepsTheNamesOfSpansWithinLongerWords(String key, String name, String word, String sent) {
    redacted = key;
    record(key, name);
    assertThat(stored(word)).isEqualTo("Cannot store … in 25 ms");

    redacted = "";
    record(key, name);
    assertThat(stored(word)).isEqualTo("Cannot store " + sent + " in 25 ms");
  }

  @Test
  void keepsTheNamesOfSpansInThreadNames() {
    record("thread.name", "http-nio-8080-exec-1");
    record("messaging.destination.name", "orders");
    for (String name : List.of("http-nio-8080-exec-23", "orders-worker-2")) {
      assertThat(filter.threadName(name)).isEqualTo(name);
    }
  }

  @Test
  @Tag("slow")
  void keepsNoLetterOrDigitOfAPlantedSecret() {
    long seed = Long.getLong("test.seed", 35);
    Random random = new Random(seed);
    names.add("orders");
    names.add("store-1");
    record("thread.name", "till-7");
    List<String> harmless = outputs("zzz");
    for (int round = 0; round < 200; round++) {
      String secret = secret(random);
      assertThat(outputs(secret)).as("%s with -Dtest.seed=%d", secret, seed).isEqualTo(harmless);
    }
  }

  private static String secret(Random random) {
    String words =
        random
            .ints(4, 0, WORDS.size())
            .mapToObj(WORDS::get)
            .collect(Collectors.joining(random.nextBoolean() ? " " : "-", "blue ", " horse"));
    String value =
        List.of(
                words,
                new BigInteger(96, random).toString(36),
                String.valueOf(random.nextLong(100_000, Long.MAX_VALUE)))
            .get(random.nextInt(3));
    List<String> places =
        List.of(
            "$",
            "SELECT * FROM t WHERE k = '$'",
            "https://bob:$@db/x",
            "/home/$/file",
            "{\"card\": \"$\"}",
            "-Dpw=$",
            "orders-$",
            "$.orders");
    return places.get(random.nextInt(places.size())).replace("$", value);
  }

  private List<String> outputs(String secret) {
    Throwable thrown = Shop.failure(secret, inShop(new IOException(secret)));
    thrown.addSuppressed(new IOException(secret));
    Stream<String> ofServers =
        Stream.of(
                "$",
                "Duplicate entry '$' for key",
                "permission denied for table $",
                "ERR unknown command `$`",
                "deadlock detected\n  Detail: $",
                "SQLState: $",
                "message from server: \"$\"",
                "status code: $")
            .map(
                it -> describe(new SQLException(it.replace("$", secret), secret, 1062)).toString());
    return Stream.of(
            Shop.messages(secret).stream().map(this::message),
            Stream.of(describe(thrown).toString(), threadName(secret)),
            ofServers,
            Shop.quantities(secret).stream().map(this::message),
            Stream.of(stored("store-1-" + secret), filter.threadName("till-" + secret)))
        .flatMap(it -> it)
        .map(it -> it.replaceAll("\\W", ""))
        .toList();
  }

  private void record(String attribute, String value) {
    try (SdkTracerProvider tracers =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
            .build()) {
      var span = tracers.get("test").spanBuilder("read").setAttribute(attribute, value).startSpan();
      names.learn(List.of(((ReadableSpan) span).toSpanData()));
    }
  }

  private static Throwable inShop(Throwable thrown) {
    thrown.setStackTrace(Shop.SITE.toArray(StackTraceElement[]::new));
    return thrown;
  }

  private FilteredException describe(Throwable thrown) {
    return filter.exception(Guards.copy(inShop(thrown)), loader);
  }

  private String threadName(String suffix) {
    return filter.threadName(Shop.nameOfThread(suffix), Shop.SITE, loader);
  }

  private String stored(String value) {
    return message(Shop.messages(value).get(0));
  }

  private String message(String text) {
    return filter.message(text, Shop.SITE, loader);
  }
}
