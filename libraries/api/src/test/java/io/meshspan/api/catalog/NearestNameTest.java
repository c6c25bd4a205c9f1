package io.meshspan.api.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NearestNameTest {
  private static final List<String> NAMES =
      List.of("raft.leader_election", "raft.log_replication", "raft.term", "dao.vote");

  @ParameterizedTest
  @CsvSource({
    "raft.leader_electoin, raft.leader_election",
    "raft.trem, raft.term",
    "dao.vot, dao.vote",
    "raft.leader_ele, raft.leader_election"
  })
  void suggestsTheNameWithTheFewestEdits(String wrong, String name) {
    assertThat(NearestName.to(wrong, NAMES)).contains(name);
  }

  @ParameterizedTest
  @CsvSource({"crdt.merge", "x", "''"})
  void suggestsNothingForANameUnlikeAllOthers(String wrong) {
    assertThat(NearestName.to(wrong, NAMES)).isEmpty();
  }

  @Test
  void theNumberOfEditsCanBeLimited() {
    assertThat(NearestName.to("raft.leader_ship", NAMES)).isEmpty();
    assertThat(NearestName.to("raft.leaderelect", NAMES)).contains("raft.leader_election");
    assertThat(NearestName.to("raft.leaderelect", NAMES, 3)).isEmpty();
  }
}
