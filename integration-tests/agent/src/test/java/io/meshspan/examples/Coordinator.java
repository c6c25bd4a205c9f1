package io.meshspan.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.LogManager;
import java.util.stream.Collectors;

/**
 * Runs a ZooKeeper server with the configuration file of its argument, and answers questions about
 * its JVM: one line for each line of standard input. As an agent, it watches what others change.
 */
public final class Coordinator {
  private static final Map<String, Boolean> IS_HOOKED = new ConcurrentHashMap<>();

  private Coordinator() {}

  public static void premain(String argument, Instrumentation instrumentation) {
    ClassFileTransformer watcher =
        new ClassFileTransformer() {
          @Override
          public byte[] transform(
              ClassLoader loader,
              String name,
              Class<?> old,
              ProtectionDomain domain,
              byte[] bytes) {
            if (name != null && name.startsWith("org/apache/")) {
              IS_HOOKED.put(name, new String(bytes, ISO_8859_1).contains("io/meshspan/"));
            }
            return null;
          }
        };
    instrumentation.addTransformer(watcher, true);
  }

  public static void main(String[] arguments) throws IOException {
    PrintStream replies = System.out;
    System.setOut(System.err); // ZooKeeper's log
    new Thread(() -> serve(arguments), "server").start();
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      replies.println(answer(line));
    }
    System.exit(0);
  }

  private static void serve(String[] arguments) {
    try {
      Class.forName("org.apache.zookeeper.server.quorum.QuorumPeerMain")
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot run ZooKeeper", e);
    }
  }

  private static String answer(String command) {
    return switch (command) {
      case "hooked-classes" -> String.valueOf(IS_HOOKED.values().stream().filter(is -> is).count());
      case "loggers" -> Collections.list(LogManager.getLogManager().getLoggerNames()).toString();
      case "threads" ->
          Thread.getAllStackTraces().keySet().stream()
              .map(thread -> thread.getName() + (thread.isDaemon() ? "" : "!"))
              .collect(Collectors.joining("\t"));
      case "fail" -> {
        System.exit(1);
        yield "";
      }
      default -> throw new IllegalArgumentException("unknown command " + command);
    };
  }
}
