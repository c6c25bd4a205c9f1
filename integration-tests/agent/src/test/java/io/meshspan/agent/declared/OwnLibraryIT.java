package io.meshspan.agent.declared;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.Programs;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.maven.PinnedJars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the profile of the guide "A library that you cannot change" on MicroRaft. */
@Tag("cluster")
@Timeout(180) // s
final class OwnLibraryIT {
  private static final String STATUS = "raft.status";
  private static final String MEMBER = "mesh.member.id";

  @AutoClose private final TestBed testBed = TestBed.start();

  @Test
  void theGuidesProfileReportsALeaderAndItsSuccessor(@TempDir Path folder) throws Exception {
    String guide = Files.readString(Agents.repository().resolve("docs/servers/profiles.md"));
    String yaml = guide.split("\n## Hooks", 2)[1].split("```yaml\\R", 2)[1].split("```", 2)[0];
    Path profile = Files.writeString(folder.resolve("raft.yaml"), yaml);
    Path sources = Agents.repository().resolve("integration-tests/agent/src/it/programs");
    List<Path> jars = new PinnedJars(OwnLibraryIT.class, "MicroRaft", "0.7").fetch();
    ApplicationProcess group =
        testBed
            .application("orders.OrderGroup")
            .classPath(Programs.compile(sources, "orders.OrderGroup", jars))
            .jvmOptions("-Djava.io.tmpdir=" + folder)
            .standalone("profile=" + profile)
            .start();
    Predicate<ReceivedSpan> leads = span -> span.attributes().get("raft.role").equals("leader");

    ReceivedSpan first = testBed.awaitSpan(STATUS, leads);
    Object leader = first.attributes().get(MEMBER);
    assertThat(first.attributes())
        .containsEntry("raft.leader.id", leader)
        .containsEntry("raft.voters", List.of("n1", "n2", "n3"))
        .containsEntry("raft.group.id", "orders");

    group.ask((String) leader);
    long stoppedAt = System.currentTimeMillis() * 1_000_000;
    Predicate<ReceivedSpan> isLater = span -> span.startEpochNanos() > stoppedAt + 1_000_000_000;
    testBed.awaitSpan(STATUS, leads.and(isLater));
    assertThat(testBed.spans(STATUS))
        .filteredOn(isLater)
        .noneMatch(span -> leader.equals(span.attributes().get(MEMBER)));
    assertThat(group.log()).doesNotContain("raft.yaml");
  }
}
