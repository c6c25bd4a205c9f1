package io.meshspan.cli.findings;

import static io.meshspan.api.history.OperationOutcome.OK;
import static io.meshspan.api.history.OperationType.READ;
import static io.meshspan.api.history.OperationType.WRITE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.meshspan.api.Meshspan;
import io.meshspan.api.history.HistorySpans;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.cli.CommandOutput;
import io.meshspan.testing.MeshspanExtension;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client writes to the new leader n2, and then reads twice from the old leader n1. */
@Tag("slow")
final class StaleReadCommandsTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private long seconds;

  private String fileOfFailedTest(boolean isOneTrace) {
    spans.useClock(() -> seconds, SECONDS);
    Meshspan n1 = spans.node("n1").start();
    Meshspan n2 = spans.node("n2").start();
    HistorySpans client = spans.node("c1").start().history();
    n1.raft().status(1, RaftRole.LEADER).close();
    seconds = 1;
    var first = client.operation("x", WRITE).value("a").version(1).serverId("n1").outcome(OK);
    first.close();
    client = isOneTrace ? client.continuing(first.trace()) : client;
    seconds = 2;
    client.operation("x", WRITE).value("b").version(2).serverId("n2").outcome(OK).close();
    seconds = 3;
    n2.raft().status(2, RaftRole.LEADER).close();
    for (seconds = 4; seconds <= 5; seconds++) {
      client.operation("x", READ).value("a").version(1).serverId("n1").outcome(OK).close();
    }
    return catchThrowable(() -> assertThat(spans).history().isLinearizable())
        .getMessage()
        .replaceAll("(?s).*Spans: +", "");
  }

  private static List<String> conflictsIn(CommandOutput diagram) {
    assertThat(diagram.out()).contains("n1 is: leader, term 1", "is now: leader, term 2");
    return diagram
        .out()
        .lines()
        .filter(it -> it.startsWith("!"))
        .map(it -> it.substring(8, 10))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lintFailsAndTheDiagramsMarkTheFirstStaleReadAndItsWrites(boolean isOneTrace) {
    String file = fileOfFailedTest(isOneTrace);

    CommandOutput lint = CommandOutput.of("lint", file);

    assertThat(lint.exitCode()).isOne();
    assertThat(lint.out())
        .contains(
            "Not linearizable: c1 read x = a from n1, 2.0 s after c1's write of b was acknowledged.",
            "c1's read of x got version 1 from n1, 2.0 s after c1's write had returned version 2.",
            "meshspan diagram --family history");
    assertThat(conflictsIn(CommandOutput.of("diagram", "--family=history", file)))
        .containsExactly("01", "02", "04");
    assertThat(conflictsIn(CommandOutput.of("diagram", "--incident=1", file)))
        .containsExactly("02", "04");
  }
}
