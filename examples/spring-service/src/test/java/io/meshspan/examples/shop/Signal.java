package io.meshspan.examples.shop;

import java.io.IOException;

/** The POSIX signals that {@link Process} cannot send. */
enum Signal {
  STOP,
  CONT,
  INT;

  /** Does nothing if the process has ended, since its id may then be another's. */
  void sendTo(Process process) throws IOException, InterruptedException {
    if (process.isAlive()) {
      String command = "kill -" + name() + " " + process.pid();
      if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
        throw new IOException(command + " failed");
      }
    }
  }
}
