package io.meshspan.agent.sofajraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.declared.ClusterLibrary;
import io.meshspan.agent.declared.ClusterStateContract;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;

/** The newest version, with only the agent's flag. */
public class SofaJRaftIT extends ClusterStateContract {
  public static final ClusterLibrary LIBRARY =
      new ClusterLibrary(
          SofaJRaftIT.class, "sofa-jraft", "journal.JournalNode", "raft.status", "1.3.8", "1.4.1");

  SofaJRaftIT() {
    super(LIBRARY);
  }

  @Override
  protected void checkRunning(TestBed testBed) {
    ReceivedSpan flush = testBed.awaitSpan("raft.log_flush");
    assertThat(flush.attributes()).containsEntry("raft.group.id", "orders");
    assertThat(flush.endEpochNanos()).isGreaterThan(flush.startEpochNanos());

    ReceivedSpan leader =
        testBed.awaitSpan(
            "raft.status",
            span ->
                span.attributes().get("raft.role").equals("leader")
                    && (Long) span.attributes().getOrDefault("raft.commit.index", 0L) > 1);
    assertThat(leader.attributes())
        .containsEntry("raft.leader.id", leader.attributes().get("mesh.member.id"));
  }
}
