package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.RepeatedTest;

final class DemoDirectoryTest {
  /** After a signal, the main thread and the shutdown hook both close it. */
  @RepeatedTest(3)
  void isGoneWhenEitherOfTwoCallersReturns() throws Exception {
    DemoDirectory directory = DemoDirectory.temporary();
    for (int i = 0; i < 300; i++) {
      Files.writeString(directory.of("node-" + i).resolve("node.log"), "");
    }
    CyclicBarrier together = new CyclicBarrier(2);
    Callable<Boolean> existsAfterClose =
        () -> {
          together.await();
          directory.close();
          return Files.exists(directory.path());
        };
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      for (Future<Boolean> each : threads.invokeAll(List.of(existsAfterClose, existsAfterClose))) {
        assertThat(each.get()).isFalse();
      }
    } finally {
      threads.shutdown();
    }
  }
}
