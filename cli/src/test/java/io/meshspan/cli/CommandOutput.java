package io.meshspan.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/**
 * The result of a command that ran in this JVM, which saves the seconds that a process takes to
 * start. For signals, the environment, the packaged jar and the file "-", which is closed, use
 * {@link MeshspanProcess}.
 */
public record CommandOutput(int exitCode, String out, String err) {
  public static CommandOutput of(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream systemOut = System.out;
    PrintStream systemErr = System.err;
    System.setOut(new PrintStream(out, true, UTF_8));
    System.setErr(new PrintStream(err, true, UTF_8));
    try {
      int exitCode = MeshspanCli.run(arguments);
      return new CommandOutput(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    } finally {
      System.setOut(systemOut);
      System.setErr(systemErr);
    }
  }

  /** Standard output, then standard error. */
  public String text() {
    return out + err;
  }
}
