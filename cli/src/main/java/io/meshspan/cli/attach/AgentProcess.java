package io.meshspan.cli.attach;

import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Runs {@code java -jar meshspan-agent.jar ...}, which prints the result or the error. */
public final class AgentProcess {
  private AgentProcess() {}

  /** Returns the exit code. */
  static int run(CommandLine command, int pid, List<String> arguments) throws InterruptedException {
    if (pid <= 0) {
      throw new ParameterException(command, "PID must be positive, got " + pid);
    }
    return run(String.valueOf(pid), arguments);
  }

  /** Prints the mistakes in these profiles, also against a class path. Returns the exit code. */
  public static int checkProfiles(List<String> files, Optional<String> classPath)
      throws InterruptedException {
    List<String> arguments = new ArrayList<>(files);
    classPath.ifPresent(path -> arguments.addAll(List.of("--class-path", path)));
    return run("check-profile", arguments);
  }

  private static int run(String first, List<String> arguments) throws InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String jar = BundledJar.AGENT.find().toString();
    List<String> line = new ArrayList<>(List.of(java, "-jar", jar, first));
    line.addAll(arguments);
    try {
      return new ProcessBuilder(line).inheritIO().start().waitFor();
    } catch (IOException e) {
      throw new UserErrorException("cannot start " + java + " (" + e.getMessage() + ")", e);
    }
  }
}
