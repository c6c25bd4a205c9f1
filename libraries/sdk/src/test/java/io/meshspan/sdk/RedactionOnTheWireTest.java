package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.CatalogSpan;
import io.meshspan.api.Meshspan;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.EventDescription;
import io.meshspan.api.core.TypedSpan;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches the bytes that are sent over OTLP for sensitive values. */
@Tag("slow")
final class RedactionOnTheWireTest {
  private static final String SECRET = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";
  private static final Pattern HASH = Pattern.compile("hmac:[0-9a-f]{16}");

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private RawReceiver server;

  @BeforeEach
  void startBackend() throws Exception {
    GlobalOpenTelemetry.resetForTest();
    server = new RawReceiver();
  }

  @AfterEach
  void stopBackend() {
    server.close();
    GlobalOpenTelemetry.resetForTest();
  }

  /**
   * Records every span of the registry with all attributes and events; sensitive ones have the
   * secret.
   */
  private String sent() {
    try (MeshspanSdk sdk =
        MeshspanSdk.builder()
            .serviceName("a-mesh")
            .endpoint(server.url())
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .start()) {
      CatalogSpan.all().forEach(span -> record(span, sdk.meshspan()));
      assertThat(sdk.flush(Duration.ofSeconds(60))).isEqualTo(new FlushResult.Complete());
    }
    return server.text();
  }

  private static void record(CatalogSpan span, Meshspan meshspan) {
    TypedSpan<?> started = span.start(span.family(meshspan), RedactionOnTheWireTest::value);
    try (started) {
      span.description().optional().forEach(each -> span.set(started, each, value(each)));
      for (EventDescription event : span.description().events()) {
        span.add(started, event, RedactionOnTheWireTest::value);
      }
      if (hasSensitive(span)) {
        started.event("retried", Attributes.of(AttributeKey.stringKey("url"), "/of/" + SECRET));
        started.failed(
            new IllegalStateException(SECRET.toLowerCase(Locale.ROOT) + " has voted already"));
      }
    }
  }

  private static Object value(AttributeDescription attribute) {
    return attribute.sensitive() ? SECRET : attribute.examples().get(0);
  }

  private static boolean hasSensitive(CatalogSpan span) {
    return Stream.concat(
            span.description().required().stream(), span.description().optional().stream())
        .anyMatch(AttributeDescription::sensitive);
  }

  @ParameterizedTest
  @CsvSource({"hash, off", "hash, on", "drop, off"})
  void noSensitiveValueOfAnySpanLeavesTheProcess(String how, String tailSampling) {
    properties.set("meshspan.redaction", how);
    properties.set("meshspan.tail.sampling", tailSampling);
    properties.set("meshspan.tail.share", "1");
    assertThat(sent())
        .contains("dao.vote_cast", "has voted already", "raft.leader_election")
        .doesNotContainIgnoringCase(SECRET)
        .doesNotContainIgnoringCase(SECRET.substring(2, 12));
  }

  @Test
  void valuesThatAreNotRedactedAreFound() {
    properties.set("meshspan.redaction", "keep");
    assertThat(sent()).contains(SECRET, SECRET.toLowerCase(Locale.ROOT) + " has voted already");
  }

  @Test
  void equalValuesHaveEqualHashesWithTheSameKey() {
    properties.set("meshspan.redaction.key", "a secret of the whole mesh");
    List<String> hashes = HASH.matcher(sent()).results().map(MatchResult::group).toList();
    assertThat(hashes).hasSizeGreaterThan(4).containsOnly("hmac:7d8d6089c0b74175");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE"})
  void aKeyFileWithAByteOrderMarkGivesTheSameHashes(Charset charset, @TempDir Path folder)
      throws IOException {
    Path key = folder.resolve("key");
    Files.writeString(key, "\uFEFFa secret of the whole mesh\r\n", charset);
    properties.set("meshspan.redaction.key.file", key.toString());
    assertThat(sent()).contains("hmac:7d8d6089c0b74175");
  }

  @Test
  void configuredNamesAreRedactedInSpansAndInTheResource() {
    properties.set("otel.resource.attributes", "owner.name=Ada Lovelace,zone=eu-1");
    properties.set("meshspan.redact", "owner.*,raft.candidate.id");
    assertThat(sent())
        .contains("owner.name", "eu-1", "raft.candidate.id")
        .doesNotContain("Ada Lovelace");
  }

  @ParameterizedTest
  @CsvSource({
    "meshspan.redaction, blur",
    "meshspan.privacy, strcit",
    "meshspan.privacy, true",
    "meshspan.privacy, strict", // without a key
    "meshspan.privcy, strict",
    "meshspan.privacy.mode, strict",
    "otel.privacy, strict",
    "meshspan.redaction.key, short",
    "meshspan.redaction.key.file, /there/is/none",
    "meshspan.redact, *.name"
  })
  void anInvalidSettingSendsNothing(String name, String value) {
    properties.set(name, value);
    try (MeshspanSdk sdk = MeshspanSdk.builder().endpoint(server.url()).start()) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      assertThat(sdk.flush(Duration.ofSeconds(60))).isEqualTo(new FlushResult.NotOurs());
    }
    assertThat(server.text()).isEmpty();
  }
}
