package io.meshspan.sdk.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.sdk.otlp.OtlpWriter;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactorTest {
  private static final AttributeKey<String> VOTER = AttributeKey.stringKey("dao.voter");
  private static final AttributeKey<String> SAID = AttributeKey.stringKey("said");
  private static final SpanContext CONTEXT =
      SpanContext.create(
          "0102030405060708090a0b0c0d0e0f10",
          "0102030405060708",
          TraceFlags.getSampled(),
          TraceState.getDefault());
  private static final int LONGEST = 100;
  private static final SensitiveKeys KEYS = SensitiveKeys.ofRegistryAnd(List.of("customer.*"));

  private final Redactor hashing = new Redactor(KEYS, LONGEST, KeyedHash.with("0123456789abcdef"));
  private final Redactor dropping = new Redactor(KEYS, LONGEST, RedactedValue.NOTHING);

  /** Contains letters that no other text has, so that each match is correct. */
  @Provide
  Arbitrary<String> hostile() {
    return Arbitraries.strings()
        .withChars("QqZzΩωЖж$^*\\\"'\n\t[(🕸\uD83D\uDC00".toCharArray())
        .ofMinLength(3)
        .ofMaxLength(60)
        .filter(text -> !text.isBlank());
  }

  @Property(tries = 500)
  void sensitiveValuesAppearNowhereInTheSpan(
      @ForAll("hostile") String one, @ForAll("hostile") String other, @ForAll boolean isHashed) {
    SpanData redacted = (isHashed ? hashing : dropping).redacted(telling(one, other));

    String sent =
        new String(OtlpWriter.request(List.of(redacted)), StandardCharsets.UTF_8)
            .toLowerCase(Locale.ROOT);
    for (String value : List.of(one, other)) {
      String asSent = new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
      assertThat(sent).doesNotContain(asSent.toLowerCase(Locale.ROOT));
    }
  }

  /** A span with two sensitive values in every text. */
  private static SpanData telling(String one, String other) {
    String text = "at " + one + " " + other.toUpperCase(Locale.ROOT) + " " + one + " ";
    Attributes attributes =
        Attributes.builder()
            .put(VOTER, one)
            .put(SAID, text)
            .put(AttributeKey.stringArrayKey("lines"), List.of(text, "none", other))
            .put(
                AttributeKey.valueKey("deep"),
                Value.of(KeyValue.of("list", Value.of(List.of(Value.of(text), Value.of(other))))))
            .build();
    return span(attributes)
        .setName(text)
        .setStatus(StatusData.create(StatusCode.ERROR, text))
        .setEvents(
            List.of(
                EventData.create(
                    5, text, Attributes.of(AttributeKey.stringKey("exception.message"), text))))
        .setLinks(
            List.of(
                LinkData.create(
                    CONTEXT,
                    Attributes.of(AttributeKey.stringKey("customer.name"), other, SAID, text))))
        .build();
  }

  private static TestSpanData.Builder span(Attributes attributes) {
    return TestSpanData.builder()
        .setName("a span")
        .setKind(SpanKind.INTERNAL)
        .setSpanContext(CONTEXT)
        .setStatus(StatusData.unset())
        .setStartEpochNanos(1)
        .setEndEpochNanos(2)
        .setHasEnded(true)
        .setAttributes(attributes);
  }

  private static String attributeText(SpanData span) {
    return span.getAttributes().get(SAID);
  }

  @Test
  void aSpanWithoutSensitiveAttributesIsReturnedUnchanged() {
    SpanData plain = span(Attributes.of(SAID, "customer.name")).build();
    assertThat(hashing.redacted(plain)).isSameAs(plain);
  }

  @ParameterizedTest
  @CsvSource({
    "0x3C44CdDdB6a9, no vote of 0x3c44cdddb6a9:1, no vote of HASH:1",
    "Ada, Ada and Adam voted, HASH and Adam voted",
    "ok, all ok, all ok",
    "0x3C44CdDdB6a9, cut off: 0x3C44CdD, cut off: HASH",
    "Ada, nothing of the kind, nothing of the kind",
    "a b@mesh.org, /u?mail=a%20b%40mesh.org&x=1, /u?mail=HASH&x=1",
    "a b@mesh.org, a+b%40mesh.org, HASH"
  })
  void sensitiveValuesInOtherTextsAreReplacedByTheirHash(
      String value, String text, String expected) {
    SpanData redacted = hashing.redacted(span(Attributes.of(VOTER, value, SAID, text)).build());
    String hash = redacted.getAttributes().get(VOTER);
    assertThat(hash).matches("hmac:[0-9a-f]{16}");
    assertThat(attributeText(redacted)).isEqualTo(expected.replace("HASH", hash));
  }

  @Test
  void theTruncatedPartOfAValueIsRemovedFromOtherTextsToo() {
    String kept = "0123456789".repeat(LONGEST / 10);
    String text = "no vote of " + kept + "abcdef, who is unknown";

    SpanData redacted = hashing.redacted(span(Attributes.of(VOTER, kept, SAID, text)).build());

    assertThat(attributeText(redacted)).matches("no vote of hmac:[0-9a-f]{16}");
  }

  @Test
  void numbersAndListsAreHashed() {
    Attributes attributes =
        Attributes.builder()
            .put("customer.id", 4711)
            .put("customer.ids", 4711, 4712)
            .put(SAID, "4711 is not 47110")
            .build();
    Attributes redacted = hashing.redacted(span(attributes).build()).getAttributes();
    String hash = redacted.get(AttributeKey.stringKey("customer.id"));
    assertThat(redacted.get(AttributeKey.stringArrayKey("customer.ids")))
        .hasSize(2)
        .startsWith(hash)
        .doesNotHaveDuplicates();
    assertThat(redacted.get(SAID)).isEqualTo(hash + " is not 47110");
    assertThat(redacted.size()).isEqualTo(3);
  }

  @Test
  void droppedAttributesAreCounted() {
    SpanData redacted =
        dropping.redacted(
            span(Attributes.of(VOTER, "0x3C44CdDdB6a9", SAID, "of 0x3C44CdDdB6a9"))
                .setTotalAttributeCount(2)
                .build());
    assertThat(redacted.getAttributes()).isEqualTo(Attributes.of(SAID, "of redacted"));
    assertThat(redacted.getTotalAttributeCount()).isEqualTo(2);
  }

  @Test
  void anUnreadableSpanIsEmptyAndDoesNotThrow() {
    Attributes unreadable =
        (Attributes)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Attributes.class},
                (proxy, method, arguments) -> {
                  throw new IllegalStateException("of the application's own making");
                });
    SpanData span =
        span(Attributes.of(SAID, "0x3C44CdDdB6a9"))
            .setEvents(List.of(EventData.create(5, "event", unreadable, 1)))
            .build();
    SpanData redacted = hashing.redacted(span);
    assertThat(redacted.getSpanContext()).isEqualTo(CONTEXT);
    assertThat(redacted.getAttributes()).isEqualTo(Attributes.empty());
    assertThat(redacted.getEvents()).isEmpty();
  }
}
