package io.meshspan.sdk.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SensitiveKeysTest {
  @ParameterizedTest
  @ValueSource(strings = {"mesh.message.id", "mesh.message.*", "mesh.*"})
  void aFormerNameSelectsTheRenamedAttribute(String pattern) {
    SensitiveKeys keys = SensitiveKeys.ofRegistryAnd(List.of(pattern));
    assertThat(keys.contains("mesh.message.id")).isTrue();
    assertThat(keys.contains("messaging.message.id")).isTrue();
  }

  @Test
  void otherAttributesAreNotSensitive() {
    assertThat(SensitiveKeys.ofRegistryAnd(List.of("customer.*")).contains("messaging.message.id"))
        .isFalse();
  }
}
