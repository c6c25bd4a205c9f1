package io.meshspan.agent.attach;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Checks a process before an attach, without touching it. An attach sends SIGQUIT, which kills a
 * process that has no handler for it.
 */
record ProcessCheck(long pid) {
  private static final Path PROC = Path.of("/proc");
  private static final int SIGQUIT = 3;
  private static final String ROOT = "0";

  void requireAttachable(Path jar) throws AttachException {
    if (ProcessHandle.of(pid).isEmpty()) {
      throw new AttachException("there is no process %d; jcmd -l lists the JVMs", pid);
    }
    if (!Files.exists(PROC.resolve("self").resolve("maps"))) {
      requireListed();
      return;
    }
    try {
      requireOwner();
      requireJvm();
      requireListening();
    } catch (IOException e) {
      throw new AttachException(
          "cannot inspect process %d (%s); run this as its user, and in its container", pid, e);
    }
    if (!Files.exists(file("root" + jar))) {
      throw new AttachException(
          "process %d cannot see %s; copy the jar into its container, and run it there", pid, jar);
    }
  }

  /** Without Linux's files, only the JVMs that announce themselves are safe. */
  private void requireListed() throws AttachException {
    if (VirtualMachine.list().stream().noneMatch(each -> each.id().equals(String.valueOf(pid)))) {
      throw new AttachException(
          "process %d is not among your JVMs (jcmd -l); run this as the user of the server", pid);
    }
  }

  private void requireOwner() throws IOException, AttachException {
    String own = effectiveUser(PROC.resolve("self").resolve("status"));
    String theirs = effectiveUser(file("status"));
    if (!own.equals(ROOT) && !own.equals(theirs)) {
      String name = ProcessHandle.of(pid).flatMap(each -> each.info().user()).orElse("#" + theirs);
      throw new AttachException(
          "process %d belongs to another user; run this with sudo -u %s", pid, name);
    }
  }

  private void requireJvm() throws IOException, AttachException {
    String process = values(file("status"), "Tgid")[0];
    if (!process.equals(String.valueOf(pid))) {
      throw new AttachException("%d is a thread of process %s; use that number", pid, process);
    }
    try (Stream<String> mapped = Files.lines(file("maps"), ISO_8859_1)) {
      if (mapped.noneMatch(line -> line.contains("/libjvm.so"))) {
        throw new AttachException(
            "process %d (%s) is not a JVM; jcmd -l lists the JVMs",
            pid, values(file("status"), "Name")[0]);
      }
    }
  }

  private void requireListening() throws IOException, AttachException {
    String options = read(file("cmdline")) + read(file("environ"));
    if (options.lastIndexOf("-XX:+DisableAttachMechanism")
        > options.lastIndexOf("-XX:-DisableAttachMechanism")) {
      throw new AttachException(
          "process %d runs with -XX:+DisableAttachMechanism; restart it with -javaagent", pid);
    }
    if (values(file("status"), "State")[0].equalsIgnoreCase("T")) {
      throw new AttachException("process %d is stopped; continue it with kill -CONT %1$d", pid);
    }
    long caught = Long.parseUnsignedLong(values(file("status"), "SigCgt")[0], 16);
    // With -Xrs a JVM has no handler, but opens its socket at the start.
    if ((caught & (1L << (SIGQUIT - 1))) == 0 && !Files.exists(socket())) {
      throw new AttachException(
          "process %d does not accept an attach now; if it is starting, try again", pid);
    }
  }

  private Path socket() throws IOException {
    String[] ids = values(file("status"), "NSpid");
    return file("root/tmp/.java_pid" + (ids[0].isEmpty() ? pid : ids[ids.length - 1]));
  }

  private static String effectiveUser(Path status) throws IOException {
    return values(status, "Uid")[1];
  }

  /** The words after a name in a status file; one empty word if the name is missing. */
  private static String[] values(Path status, String name) throws IOException {
    return read(status)
        .lines()
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1).strip())
        .findFirst()
        .orElse("")
        .split("\\s+", -1);
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }

  private Path file(String name) {
    return PROC.resolve(String.valueOf(pid)).resolve(name);
  }
}
