package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoriesTest {
  private final SimulatedNode node = new SimulatedNode("db", "1");
  private final DataDirectories directories = new DataDirectories(node.reporter());

  @TempDir File folder;

  private List<String> statuses(String key) {
    return node.values("mesh.disk_status", "mesh.disk.directory", key);
  }

  @Test
  void aDirectoryReportsItsSpaceEveryFiveSeconds() {
    directories.watch(folder);
    node.run(15, () -> directories.watch(folder));

    assertThat(statuses("mesh.disk.size"))
        .hasSize(3)
        .containsOnly(folder + " " + folder.getTotalSpace());
    assertThat(Long.parseLong(node.last("mesh.disk_status", "mesh.disk.free")))
        .isBetween(1L, folder.getTotalSpace());
  }

  @Test
  void aFailureIsReportedInTheNextRoundAndKeepsItsFirstError() {
    node.run(1);
    directories.failed(folder, new IOException("No space left on device"));
    node.run(0.5);
    assertThat(statuses("mesh.disk.error")).containsExactly(folder + " No space left on device");

    directories.failedEarlier(folder);
    node.run(10);
    assertThat(statuses("mesh.disk.error"))
        .hasSize(3)
        .containsOnly(folder + " No space left on device");
  }

  @Test
  void anErrorWhoseMessageIsOnlyAPathIsNamedByItsType() {
    directories.failed(folder, new AccessDeniedException("a.log"));
    node.run(1);

    assertThat(node.last("mesh.disk_status", "mesh.disk.error"))
        .isEqualTo("java.nio.file.AccessDeniedException: a.log");
  }

  @Test
  void aProcessThatFailsRunsALastRound() throws InterruptedException {
    ServerHost.install(
        new ServerHost() {
          @Override
          public Meshspan open(ServerIdentity identity) {
            return Meshspan.of(OpenTelemetry.noop());
          }

          @Override
          public boolean needsLastRound() {
            return true;
          }

          @Override
          public boolean isClosed() {
            return true;
          }
        });
    CountDownLatch reported = new CountDownLatch(1);
    node.reporter().submit(spans -> reported.countDown());

    node.reporter().start();

    assertThat(reported.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void aFailedDirectoryIsSentAtOnce() throws InterruptedException {
    CountDownLatch flushed = new CountDownLatch(1);
    ServerHost.install(
        new ServerHost() {
          @Override
          public Meshspan open(ServerIdentity identity) {
            return Meshspan.of(OpenTelemetry.noop());
          }

          @Override
          public void flush() {
            flushed.countDown();
          }

          @Override
          public boolean isClosed() {
            return flushed.getCount() == 0;
          }
        });
    node.reporter().start();

    directories.failed(folder, new AccessDeniedException("a.log"));

    assertThat(flushed.await(1, TimeUnit.MINUTES)).isTrue();
  }
}
