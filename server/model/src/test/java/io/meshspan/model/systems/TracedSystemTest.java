package io.meshspan.model.systems;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TracedSystemTest {
  @Test
  void onlySystemsThatSaySoAreNoSqlDatabases() {
    assertThat(TracedSystem.noSqlDatabases()).contains("cassandra").doesNotContain("kafka");
  }
}
