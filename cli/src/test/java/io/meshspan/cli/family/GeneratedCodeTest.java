package io.meshspan.cli.family;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.api.Meshspan;
import io.meshspan.api.processor.TracedProcessor;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import io.meshspan.sdk.MeshspanSdk;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles generated code in a user's package, and runs it with the SDK against a backend. */
@Tag("slow")
final class GeneratedCodeTest {
  static final String FAMILIES = "../conventions/codegen/src/test/resources/format-1";

  private static final String PROGRAM =
      """
      import com.example.dht.*;
      import io.meshspan.api.Meshspan;
      import io.meshspan.api.annotation.*;

      public class Program implements java.util.function.Consumer<Meshspan> {
        %s
        public void accept(Meshspan meshspan) {
          DhtSpans dht = DhtSpans.of(meshspan);
          %s
        }
      }
      """;

  @TempDir static Path generated;
  @TempDir Path classes;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @BeforeAll
  static void generate(@TempDir Path families) throws IOException {
    Files.writeString(
        families.resolve("dht.yaml"),
        Files.readString(Path.of(FAMILIES, "dht.yaml"))
            .replace("- {ref: dht.wait}", "- {ref: dht.wait}\n      - {ref: server.port}"));
    CommandOutput output =
        CommandOutput.of(
            "generate", "--families=" + families, "--package=com.example", "--out=" + generated);
    assertThat(output.exitCode()).as(output.text()).isZero();
  }

  @Test
  void onlyTheLastOutcomeFailsASpanAndAnExceptionSaysMore() throws Exception {
    assertThat(
            compile(
                "",
                """
            dht.lookup("a").outcome(LookupOutcome.GAVE_UP).close();
            dht.lookup("b").outcome(LookupOutcome.GAVE_UP).outcome(LookupOutcome.FOUND).close();
            dht.lookup("c").failed(new Error()).outcome(LookupOutcome.GAVE_UP).close();
            """))
        .isEmpty();

    assertThat(run(Map.of()))
        .extracting(
            span -> span.get("dht.key") + " " + span.get("error") + " " + span.get("error.type"))
        .containsExactlyInAnyOrder("a true gave_up", "b null null", "c true java.lang.Error");
  }

  @Test
  void theSdkRedactsAndSamplesAsTheFamilyDeclares() throws Exception {
    assertThat(
            compile(
                "",
                """
            dht.lookup("key-1").owner("user-1").hops(30).outcome(LookupOutcome.FOUND).close();
            dht.lookup("key-2").owner("user-1").hops(2).outcome(LookupOutcome.FOUND).close();
            """))
        .isEmpty();

    assertThat(run(Map.of()))
        .extracting(span -> span.get("dht.owner"))
        .hasSize(2)
        .doesNotContainNull()
        .doesNotContain("user-1");
    assertThat(
            run(
                Map.of(
                    "meshspan.privacy",
                    "strict",
                    "meshspan.redaction.key",
                    "a secret of the whole mesh")))
        .hasSize(2)
        .allSatisfy(
            span -> {
              assertThat(span)
                  .containsEntry("name", "dht.lookup")
                  .containsEntry("dht.result", "found")
                  .containsKey("dht.hops");
              assertThat(span.get("dht.key")).doesNotContain("key-");
            });
    assertThat(run(Map.of("meshspan.tail.sampling", "on", "meshspan.tail.share", "0")))
        .extracting(span -> span.get("dht.key"))
        .containsExactly("key-1");
    assertThat(log.toString(UTF_8)).doesNotContain("cannot be redacted");
  }

  @Test
  void withoutTheGeneratedResourcesSensitiveAttributesAreLeftOut() throws Exception {
    assertThat(compile("", "dht.lookup(\"a\").owner(\"user-1\").close();")).isEmpty();

    assertThat(run(Map.of(), classes))
        .singleElement()
        .satisfies(span -> assertThat(span).containsKey("dht.key").doesNotContainKey("dht.owner"));

    assertThat(log.toString(UTF_8)).containsOnlyOnce("of the family dht cannot be redacted");
  }

  @Test
  void annotationsTakeOwnAndPlainNames() throws Exception {
    assertThat(
            compile(
                """
            interface Table {
              @Traced("dht.lookup")
              void find(@SpanAttribute("dht.key") String key, @SpanAttribute("dht.result") LookupOutcome result,
                  @SpanAttribute("shop.tenant") Thread.State tenant);
            }
            interface Shop {
              @Traced("check out")
              void pay(@SpanAttribute int items, @SpanAttribute("shop.tags") String[] tags,
                  @SpanAttribute Object broken, @SpanAttribute Double absent);
            }
            """,
                """
            meshspan.traced(Table.class, (a, b, c) -> {}).find("a", LookupOutcome.GAVE_UP, Thread.State.NEW);
            Object broken = new Object() { public String toString() { throw new Error(); } };
            meshspan.traced(Shop.class, (a, b, c, d) -> {}).pay(3, new String[] {"x"}, broken, null);
            """))
        .isEmpty();

    assertThat(run(Map.of()))
        .satisfiesExactlyInAnyOrder(
            span ->
                assertThat(span)
                    .containsAllEntriesOf(
                        Map.of(
                            "name",
                            "dht.lookup",
                            "span.kind",
                            "client",
                            "error",
                            "true",
                            "shop.tenant",
                            "NEW")),
            span ->
                assertThat(span)
                    .containsAllEntriesOf(
                        Map.of("name", "check out", "items", "3", "shop.tags", "[\"x\"]"))
                    .doesNotContainKeys("broken", "absent"));
    assertThat(log.toString(UTF_8)).doesNotContain("@Traced");
  }

  @Test
  void theCompilerChecksAnnotationsAgainstTheFamily() throws Exception {
    assertThat(
            compile(
                """
            @Traced("dht.lokup") void a() {}
            @Traced("dht.lookup") void b(@SpanAttribute("dht.hops") String hops, @SpanAttribute("dth.path") int p) {}
            @Traced("rafft.commit") void c() {}
            """,
                ""))
        .contains(
            "did you mean \"dht.lookup\"?",
            "dht.lookup needs dht.key",
            "dht.hops is a long",
            "did you mean \"dht.path\"?",
            "is a plain span; did you mean \"raft.commit\"?");
  }

  @Test
  void annotationsThatNothingAppliesAreOneWarning() throws Exception {
    assertThat(compile("@Traced(\"a\") void a() {} @Traced(\"b\") static void b() {}", "a(); b();"))
        .isEmpty();

    assertThat(run(Map.of())).isEmpty();

    assertThat(log.toString(UTF_8))
        .containsOnlyOnce("@Traced has no effect on Program.a, Program.b.");
  }

  @Test
  void anAttributeOfOpenTelemetryIsATypedSetterAndAssertionsCanWait() throws Exception {
    assertThat(
            compile(
                """
            void test(io.meshspan.testing.MeshspanExtension spans) {
              DhtAssert.assertThatDht(spans).within(java.time.Duration.ofSeconds(1)).lookup().hasServerPort(7);
            }
            """,
                "dht.lookup(\"a\").serverPort(7).close();"))
        .isEmpty();

    assertThat(run(Map.of())).extracting(span -> span.get("server.port")).containsExactly("7");
  }

  /** Returns the compiler's messages. */
  private String compile(String members, String statements) throws IOException {
    Path program =
        Files.writeString(classes.resolve("Program.java"), PROGRAM.formatted(members, statements));
    String classPath =
        System.getProperty("java.class.path")
            + File.pathSeparator
            + generated.resolve("main/resources");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Xlint:all,-processing,-classfile,-path",
                "-parameters",
                "-encoding",
                "US-ASCII",
                "-processor",
                TracedProcessor.class.getName(),
                "-cp",
                classPath,
                "-d",
                classes.toString(),
                program.toString()));
    try (Stream<Path> files = Files.walk(generated)) {
      files.map(Path::toString).filter(each -> each.endsWith(".java")).forEach(arguments::add);
    }
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    ToolProvider.getSystemJavaCompiler()
        .run(null, messages, messages, arguments.toArray(String[]::new));
    return messages.toString(UTF_8);
  }

  private List<Map<String, String>> run(Map<String, String> settings) throws Exception {
    return run(settings, generated.resolve("main/resources"));
  }

  /** Returns the program's spans as a backend without the family has stored them. */
  @SuppressWarnings("unchecked")
  private List<Map<String, String>> run(Map<String, String> settings, Path resources)
      throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Logger logger = Logger.getLogger("io.meshspan");
    StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
    logger.addHandler(handler);
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        URLClassLoader loader =
            new URLClassLoader(
                new URL[] {classes.toUri().toURL(), resources.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(loader);
      try (MeshspanSdk sdk =
          MeshspanSdk.builder()
              .serviceName("dht")
              .endpoint("http://127.0.0.1:" + backend.otlpHttpPort())
              .settings(settings)
              .asGlobal(false)
              .start()) {
        ((Consumer<Meshspan>) loader.loadClass("Program").getConstructor().newInstance())
            .accept(sdk.meshspan());
      }
      return spansOf(backend);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
      logger.removeHandler(handler);
      handler.close();
    }
  }

  private static List<Map<String, String>> spansOf(Backend backend) throws IOException {
    List<Map<String, String>> spans = new ArrayList<>();
    try (InputStream traces =
        URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/traces?service=dht")
            .toURL()
            .openStream()) {
      for (JsonNode span : new ObjectMapper().readTree(traces).findParents("operationName")) {
        Map<String, String> tags =
            new HashMap<>(Map.of("name", span.get("operationName").asText()));
        span.get("tags")
            .forEach(tag -> tags.put(tag.get("key").asText(), tag.get("value").asText()));
        spans.add(tags);
      }
    }
    spans.removeIf(span -> span.get("name").startsWith("mesh.node_"));
    return spans;
  }
}
