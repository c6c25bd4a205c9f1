package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PartitionNameTest {
  @ParameterizedTest
  @CsvSource({
    "orders-3, orders, 3",
    "eu-1.orders-2-17, eu-1.orders-2, 17",
    "orders-3.0123456789abcdef0123456789abcdef-future, orders, 3"
  })
  void readsTheDirectoryOfALog(String directory, String topic, int number) {
    assertThat(PartitionName.ofDirectory(directory)).contains(new PartitionName(topic, number));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "orders", "-3", "orders-99999999999"})
  void anotherDirectoryIsNoPartition(String directory) {
    assertThat(PartitionName.ofDirectory(directory)).isEmpty();
  }
}
