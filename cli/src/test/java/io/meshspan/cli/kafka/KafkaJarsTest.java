package io.meshspan.cli.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.Test;

final class KafkaJarsTest {
  @Test
  void thePinnedVersionIsTheOneThatTheProducerIsCompiledFor() {
    assertThat(KafkaJars.version())
        .as("run cli/src/main/kafka/renew-jars.sh")
        .isEqualTo(AppInfoParser.getVersion());
  }
}
