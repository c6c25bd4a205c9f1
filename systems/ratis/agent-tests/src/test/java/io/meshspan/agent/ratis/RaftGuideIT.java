package io.meshspan.agent.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.api.FreePorts;
import io.meshspan.examples.RaftSpans;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180) // s
@Tag("process")
final class RaftGuideIT {
  @AutoClose private final TestBed testBed = TestBed.start();

  @Test
  void theGuidesProgramRecordsAnElectionAWriteAndItsCommit(@TempDir Path directory)
      throws Exception {
    testBed
        .application(RaftSpans.class)
        .classPath(Setup.jarsOf(Setup.NEWEST))
        .classPath(ClassPaths.libraries("slf4j-api"))
        .classPath(NotesGroup.libraryAndSdk())
        .jvmOptions("-Dport=" + FreePorts.one(), "-Djava.io.tmpdir=" + directory)
        .start()
        .finish();

    assertThat(testBed.spans())
        .extracting(ReceivedSpan::name)
        .contains("pay", "raft.write", "raft.commit", "raft.leader_election");
  }
}
