package io.meshspan.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.annotation.SpanAttribute;
import io.meshspan.api.annotation.Traced;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses another package than the proxy, as applications do. */
class TracedInterfaceTest {
  private final Recorder recorder = Recorder.recordingAll();

  private interface Elections {
    @Traced("raft.leader_election")
    boolean campaign(
        @SpanAttribute("raft.term") long term,
        @SpanAttribute("raft.candidate.id") String candidate);

    int untraced();
  }

  private static final class RealElections implements Elections {
    @Override
    public boolean campaign(long term, String candidate) {
      return term > 1;
    }

    @Override
    public int untraced() {
      return 3;
    }
  }

  @AfterEach
  void stop() {
    recorder.close();
  }

  @Test
  void packagePrivateInterfacesAreSupported() {
    Elections elections = recorder.meshspan().traced(Elections.class, new RealElections());

    assertThat(elections.campaign(7, "node-1")).isTrue();
    assertThat(elections.untraced()).isEqualTo(3);
    assertThat(recorder.spans())
        .singleElement()
        .satisfies(span -> assertThat(span.getName()).isEqualTo("raft.leader_election"));
  }
}
