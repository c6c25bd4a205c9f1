package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransactionTailsTest {
  /**
   * A letter is a record in its producer's transaction, with + its commit, and with - its abort. A
   * dot is an ordinary record.
   */
  @ParameterizedTest
  @CsvSource({
    ". . ., 3",
    "a a, 2",
    "a b a+ b+, 2",
    "a a+ a a a- a a-, 1",
    "a b b a+ b-, 1",
    "a b a- b+, 2",
    "a . a a-, 2",
    "a a- ., 3",
    "a b b-, 1",
    ". . a+, 2"
  })
  void theReadableEndFollowsTheLastRecordThatIsNotAborted(String log, long readable) {
    TransactionTails tails = new TransactionTails();
    PartitionName partition = new PartitionName("orders", 0);
    long offset = 0;
    for (String entry : log.split(" ", -1)) {
      if (entry.length() == 2) {
        tails.addMarker(partition, entry.charAt(0), offset, entry.endsWith("-"));
      } else if (!entry.equals(".")) {
        tails.addBatch(partition, entry.charAt(0), offset, offset);
      }
      offset++;
    }

    assertThat(tails.readableEnd(partition, offset)).isEqualTo(readable);
  }
}
