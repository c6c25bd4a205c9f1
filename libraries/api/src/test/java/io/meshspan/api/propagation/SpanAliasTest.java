package io.meshspan.api.propagation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SpanAliasTest {
  /** Other languages and the backend rely on these values. The hash is FIPS 180's example. */
  @Test
  void linksHaveTheKeysHashAndAFixedSpanId() {
    SpanAlias alias = SpanAlias.of("abc".getBytes(US_ASCII));

    assertThat(alias.declaration().traceId()).isEqualTo("ba7816bf8f01cfea414140de5dae2223");
    assertThat(alias.declaration().spanId()).isEqualTo("6d6573686e616d65");
    assertThat(alias.reference().traceId()).isEqualTo("ba7816bf8f01cfea414140de5dae2223");
    assertThat(alias.reference().spanId()).isEqualTo("6d6573687370616e");
  }

  @Test
  void aMissingKeyYieldsAbsentLinks() {
    assertThat(SpanAlias.of(null).declaration().isPresent()).isFalse();
    assertThat(SpanAlias.of(null).reference().isPresent()).isFalse();
  }
}
