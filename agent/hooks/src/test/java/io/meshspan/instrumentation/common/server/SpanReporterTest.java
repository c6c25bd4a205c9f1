package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SpanReporterTest {
  private final ServerHost original = ServerHost.current();
  private final List<String> warnings = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final SimulatedNode node = new SimulatedNode("db", "1");

  @BeforeEach
  void collectWarnings() {
    ServerHost.install(
        new ServerHost() {
          @Override
          public void warn(String message, Throwable failure) {
            warnings.add(message);
            failures.add(failure);
          }
        });
  }

  @AfterEach
  void restoreHost() {
    ServerHost.install(original);
  }

  @Test
  void aTaskThatThrowsIsLoggedOnceAndKeepsNoOtherFromRunning() {
    AtomicInteger rounds = new AtomicInteger();
    node.reporter()
        .everyRound(
            spans -> {
              throw new NoSuchMethodError();
            });
    node.reporter().everyRound(spans -> rounds.incrementAndGet());
    node.run(100);
    assertThat(rounds).hasValue(200);
    assertThat(warnings).singleElement().asString().startsWith("Tracing of db-1 failed");
    assertThat(node.reporter().isStopped()).isFalse();
  }

  @Test
  void aHooksExceptionIsReleasedOnceItIsLogged() {
    WeakReference<Throwable> thrown = failInAHook();
    node.run(1);
    failures.clear();

    System.gc();

    assertThat(thrown.get()).isNull();
  }

  private WeakReference<Throwable> failInAHook() {
    Throwable thrown = new IllegalStateException();
    node.reporter().failed(thrown);
    return new WeakReference<>(thrown);
  }

  @Test
  void anEarlierFailureHidesNoOtherTaskOrException() {
    node.reporter().everyRound(spans -> Integer.parseInt("first task"));
    node.run(2);
    node.reporter().everyRound(spans -> Integer.parseInt("second task"));
    for (int i = 0; i < 3; i++) {
      node.reporter().failed(new IllegalStateException("first hook"));
      node.reporter().failed(new ClassCastException("first hook"));
      failInAnotherHook();
      node.run(2);
    }
    assertThat(failures)
        .extracting(Throwable::getMessage)
        .containsExactlyInAnyOrder(
            "For input string: \"first task\"",
            "For input string: \"second task\"",
            "first hook",
            "first hook",
            "second hook");
  }

  private void failInAnotherHook() {
    node.reporter().failed(new IllegalStateException("second hook"));
  }

  @Test
  void aStormOfFailuresSwitchesTheHooksOff() {
    for (int i = 0; i < 200; i++) {
      node.reporter().failed(new ClassCastException());
    }
    assertThat(node.reporter().isStopped()).isTrue();
  }

  @Test
  void aFullQueueDropsReportsAndSaysSo() {
    AtomicInteger reports = new AtomicInteger();
    for (int i = 0; i < 10_000; i++) {
      node.reporter().submit(spans -> reports.incrementAndGet());
    }
    node.run(1);
    assertThat(reports).hasValue(4096);
    assertThat(warnings).singleElement().asString().startsWith("Some spans of db-1 were dropped");
  }
}
