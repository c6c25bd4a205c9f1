package io.meshspan.store.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeIdsTest {
  @Test
  void numbersWithinIdsAreOrderedByValue() {
    List<String> sorted =
        List.of(
            "",
            "3f2504e0-4f89-11d3-9a0c-0305e82c3301",
            "3f2504e0-4f89-11d3-9a0c-0305e82c3302",
            "archive-west",
            "db-",
            "db-2",
            "db-2.eu-9",
            "db-2.eu-10",
            "db-02",
            "db-10",
            "db-99999999999999999999999",
            "db-a");
    for (int i = 0; i < sorted.size(); i++) {
      for (int j = 0; j < sorted.size(); j++) {
        assertThat(Integer.signum(NodeIds.NATURAL_ORDER.compare(sorted.get(i), sorted.get(j))))
            .as("%s and %s", sorted.get(i), sorted.get(j))
            .isEqualTo(Integer.compare(i, j));
      }
    }
  }
}
