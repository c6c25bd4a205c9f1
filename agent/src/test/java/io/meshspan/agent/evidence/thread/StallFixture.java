package io.meshspan.agent.evidence.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import org.assertj.core.api.MapAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.function.Executable;

/** The observed threads of a test, and the methods in which they stall. */
abstract class StallFixture {
  final ObservedThreads threads = new ObservedThreads();
  final List<AutoCloseable> resources = new ArrayList<>();
  final CountDownLatch never = new CountDownLatch(1);
  volatile boolean isOver;

  @AfterEach
  void endThreads() throws Exception {
    isOver = true;
    threads.interruptAll();
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  MapAssert<String, Object> assertOneStall(int seconds, String activity, String method) {
    List<Map<String, Object>> stalls = threads.advance(seconds);
    assertThat(stalls).hasSize(1);
    return assertThat(stalls.get(0))
        .containsEntry("activity", activity)
        .containsEntry("code.function.name", StallFixture.class.getName() + "." + method);
  }

  static int outputOf(Process child) throws IOException {
    return child.getInputStream().read();
  }

  static void fill(FileChannel file) throws IOException {
    file.write(ByteBuffer.allocate(1 << 21));
  }

  static int call(ServerSocket server) throws IOException {
    try (SocketChannel socket = SocketChannel.open(server.getLocalSocketAddress())) {
      return socket.read(ByteBuffer.allocate(1));
    }
  }

  long spin() {
    long rounds = 0;
    while (!isOver) {
      rounds++;
    }
    return rounds;
  }

  Void awaitResult() throws InterruptedException {
    never.await();
    return null;
  }

  synchronized void withMonitor(Executable task) throws Throwable {
    task.execute();
  }

  static void withLock(ReentrantLock lock, Executable task) throws Throwable {
    lock.lockInterruptibly();
    try {
      task.execute();
    } finally {
      lock.unlock();
    }
  }
}
