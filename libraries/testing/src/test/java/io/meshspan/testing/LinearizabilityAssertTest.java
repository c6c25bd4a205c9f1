package io.meshspan.testing;

import static io.meshspan.api.history.OperationOutcome.OK;
import static io.meshspan.api.history.OperationType.OTHER;
import static io.meshspan.api.history.OperationType.READ;
import static io.meshspan.api.history.OperationType.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.Meshspan;
import io.meshspan.api.history.HistorySpans;
import io.meshspan.api.raft.RaftRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class LinearizabilityAssertTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  private final HistorySpans history = spans.meshspan().history();
  private long millis;

  private AbstractThrowableAssert<?, ?> fails() {
    return assertThatThrownBy(() -> assertThat(spans).history().isLinearizable());
  }

  @Test
  void aStaleReadIsSaidInASentenceAndDrawnWithTheStatesOfItsServers() throws IOException {
    spans.useClock(() -> millis, MILLISECONDS);
    Meshspan n1 = spans.node("n1").start();
    Meshspan n2 = spans.node("n2").start();
    HistorySpans c1 = spans.node("c1").start().history();
    HistorySpans c2 = spans.node("c2").start().history();
    n1.raft().status(1, RaftRole.LEADER).close();
    for (millis = 1; millis <= 4; millis++) {
      c1.operation("x", WRITE)
          .value("" + millis)
          .version(millis)
          .serverId("n1")
          .outcome(OK)
          .close();
    }
    n2.raft().status(2, RaftRole.LEADER).close();
    millis = 10;
    c1.operation("x", WRITE).value("5").version(5).serverId("n2").outcome(OK).close();
    millis = 320;
    c2.operation("x", READ).value("4").version(4).serverId("n1").outcome(OK).close();

    String message = fails().actual().getMessage();

    assertThat(message)
        .startsWith(
            "Not linearizable: c2 read x = 4 from n1, 310 ms after c1's write of 5 was acknowledged.\n");
    assertThat(Files.readString(Path.of(message.replaceAll("(?s).*As text: (.*?)\n.*", "$1"))))
        .containsSubsequence(
            "n1 is: leader, term 1", "c1 → n1", "leader, term 2", "c1 → n2", "c2 → n1")
        .doesNotContain("value 3");
    assertThatThrownBy(() -> assertThat(spans).history().satisfiesInvariants())
        .hasMessageContainingAll("stale-read", "history.version=5", "history.version=4");
  }

  @Test
  void aWriteThatHasNotReturnedMayBeRead() {
    var write = history.detached().operation("x", WRITE).value("1");
    history.operation("x", READ).value("1").outcome(OK).close();

    assertThat(spans).history().isLinearizable();
    assertThatThrownBy(() -> SpansAssert.of(spans::spans).history().isLinearizable())
        .hasMessageContainingAll("Undecided: ", "Spans may be missing");
    write.close();
  }

  @Test
  void aWriteThatThrowsMayTakeEffectLater() {
    assertThatThrownBy(
            () ->
                history
                    .operation("x", WRITE)
                    .value("1")
                    .run(
                        span -> {
                          throw new IOException("timed out");
                        }))
        .isInstanceOf(IOException.class);
    history.operation("x", READ).outcome(OK).close();
    history.operation("x", READ).value("1").outcome(OK).close();

    assertThat(spans).history().isLinearizable();
  }

  @Test
  void aHistoryThatProvesNothingDoesNotPass() {
    fails().hasMessage("Undecided: no history.operation has ended.");
    IntStream.range(0, 3).forEach(i -> history.operation("x", WRITE).value("" + i).close());
    fails().hasMessageStartingWith("Undecided: no read or cas has succeeded");
    history.operation("x", READ).value("0").outcome(OK).close();
    fails().hasMessageStartingWith("Undecided: no write has a history.outcome.");
    history.operation("x", WRITE).value("y".repeat(5_000)).outcome(OK).close();
    fails().hasMessageStartingWith("Undecided: a value has 4,096 characters");
  }

  @Test
  void anOperationOfOnesOwnMayHaveABuiltInNameAndReturnNothing() {
    history.operation("stream", OTHER).name("read").close(); // may have consumed the first record
    history.operation("stream", OTHER).name("read").returned("2").outcome(OK).close();
    history.operation("stream", OTHER).name("read").outcome(OK).close();

    assertThat(spans)
        .history()
        .isLinearizable(
            1,
            (next, call) ->
                Optional.of(next + 1).filter(any -> call.mayHaveReturned(next > 2 ? null : next)));
  }

  @Test
  void callsOfRealThreadsAreCheckedAgainstAModelOfOnesOwn() {
    AtomicLong counter = new AtomicLong();
    IntStream.range(0, 2_000)
        .parallel()
        .forEach(
            any ->
                history
                    .operation("ids", OTHER)
                    .name("next")
                    .run(span -> span.returned("" + counter.incrementAndGet()).outcome(OK)));

    assertThat(spans)
        .history()
        .isLinearizable(0, (last, call) -> Optional.of(last + 1).filter(call::mayHaveReturned));
    fails().hasMessageStartingWith("Undecided: a register has no operation \"next\".");
  }
}
