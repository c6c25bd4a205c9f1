package io.meshspan.ci;

import io.meshspan.cli.MeshspanProcess;
import java.nio.file.Path;
import java.util.List;

/** The result of a command that ran in a folder. */
record Script(int exitCode, String out, String err) {
  static Script run(Path folder, List<String> command) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    // In a Git hook, these variables would point to the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    try (MeshspanProcess process = MeshspanProcess.start(builder)) {
      return new Script(process.awaitEnd(), process.out(), process.err());
    }
  }

  /** The tests and tools of a plan. */
  List<String> names() {
    return out.lines().map(line -> line.split(" +", 3)[1]).toList();
  }
}
