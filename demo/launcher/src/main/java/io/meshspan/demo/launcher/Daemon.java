package io.meshspan.demo.launcher;

/** Starts the background threads of a demo. */
final class Daemon {
  private Daemon() {}

  interface Task {
    void run() throws InterruptedException;
  }

  static void start(String name, Task task) {
    Runnable untilInterrupted =
        () -> {
          try {
            task.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    Thread thread = new Thread(untilInterrupted, "meshspan-" + name);
    thread.setDaemon(true);
    thread.start();
  }
}
