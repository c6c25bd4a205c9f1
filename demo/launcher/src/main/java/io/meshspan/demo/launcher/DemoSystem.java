package io.meshspan.demo.launcher;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** What a demo traces: the reference mesh, or Kafka. */
interface DemoSystem extends AutoCloseable {
  /** The node that leads the system's consensus, and since which term or epoch. */
  record Leader(DemoProcess node, long term) {}

  /** Throws a {@code UserErrorException} if one of its ports is in use. */
  void checkPorts();

  /**
   * Starts the processes; they need not be ready yet.
   *
   * @param messages receives lines for the terminal, from any thread
   */
  void start(int otlpHttpPort, Consumer<String> messages);

  /** The targets of faults. */
  List<? extends DemoProcess> nodes();

  /** The nodes, and the other processes that are restarted when they end. */
  List<? extends DemoProcess> processes();

  Optional<Leader> leader();

  /** Names such as {@code node-1--node-2}. */
  Set<String> links();

  FaultEffects faults();

  /**
   * Prints where to look.
   *
   * @param page the URL of the page
   */
  void printIntroduction(PrintWriter out, String page);

  /**
   * The status line.
   *
   * @param received what the backend has, such as {@code 12 spans · 3 traces}
   */
  String status(String received);

  /** A result to print when the demo stops. */
  Optional<String> conclusion();

  /** Ends all processes, also after a start that failed. */
  @Override
  void close();
}
