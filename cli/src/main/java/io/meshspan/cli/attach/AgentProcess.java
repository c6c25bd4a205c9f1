package io.meshspan.cli.attach;

import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Runs {@code java -jar meshspan-agent.jar PID ...}, which prints the result or the error. */
final class AgentProcess {
  private AgentProcess() {}

  /** Returns the exit code. */
  static int run(CommandLine command, int pid, List<String> arguments) throws InterruptedException {
    if (pid <= 0) {
      throw new ParameterException(command, "PID must be positive, got " + pid);
    }
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String jar = BundledJar.AGENT.find().toString();
    List<String> line = new ArrayList<>(List.of(java, "-jar", jar, String.valueOf(pid)));
    line.addAll(arguments);
    try {
      return new ProcessBuilder(line).inheritIO().start().waitFor();
    } catch (IOException e) {
      throw new UserErrorException("cannot start " + java + " (" + e.getMessage() + ")", e);
    }
  }
}
