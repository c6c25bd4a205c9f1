package io.meshspan.bench.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.bench.process.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Measures how long other threads run after {@code Runtime.halt}, and whether it is reported. */
@Command(name = "halt")
public final class HaltBench implements Callable<Integer> {
  /** By then the process is a node. */
  private static final Duration NODE_AGE = Duration.ofSeconds(8);

  /** The agent has prepared for a halt, but has no SDK yet. */
  private static final Duration YOUNG_AGE = Duration.ofSeconds(3);

  @Parameters(defaultValue = "5")
  private int rounds;

  private final List<String> requests = new CopyOnWriteArrayList<>();

  private static final class Case {
    final String name;
    final int port;
    final List<String> options;
    final List<Double> millis = new ArrayList<>();
    int reports;
    int texts;

    Case(String name, int port, String... options) {
      this.name = name;
      this.port = port;
      this.options = List.of(options);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    HttpServer receiver = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    try (ServerSocket unread = new ServerSocket(0, 1_000, loopback)) {
      compare(receiver.getAddress().getPort(), unread.getLocalPort());
    } finally {
      receiver.stop(0);
    }
    return 0;
  }

  private void compare(int healthy, int silent) throws IOException, InterruptedException {
    String agent = ServiceProcess.AGENT;
    String[] extension = {
      JavaProcess.agentOption(),
      JavaProcess.AGENT_EXTENSION,
      "-Dotel.instrumentation.common.default-enabled=false" // a shorter start
    };
    List<Case> nodes =
        List.of(
            new Case("no agent", healthy),
            new Case("agent", healthy, agent),
            new Case("agent, silent receiver", silent, agent),
            new Case("agent, exit off", silent, agent, "-Dmeshspan.evidence.exit=off"),
            new Case("extension", healthy, extension),
            new Case("extension, silent receiver", silent, extension));
    Case young = new Case("agent, 3 s after the start", healthy, agent);
    Case cold = new Case("agent, at the start", healthy, agent);
    for (int round = 0; round < rounds; round++) {
      run(nodes, NODE_AGE);
      run(List.of(young), YOUNG_AGE);
      run(List.of(cold), Duration.ZERO);
    }
    System.out.printf("%-28s %-26s %8s %10s%n", "", "others run for, ms", "reported", "with text");
    for (List<Case> cases : List.of(nodes, List.of(young, cold))) {
      for (Case each : cases) {
        String millis = ServiceProcess.summary(each.millis);
        System.out.printf(
            Locale.ROOT, "%-28s %-26s %8d %10d%n", each.name, millis, each.reports, each.texts);
      }
    }
  }

  /** The processes age together, and halt one at a time. */
  private void run(List<Case> cases, Duration age) throws IOException, InterruptedException {
    List<ServiceProcess> services = new ArrayList<>();
    Path file = Files.createTempFile("halt", null);
    try {
      for (Case each : cases) {
        services.add(ServiceProcess.start(each.port, each.options));
      }
      Thread.sleep(age.toMillis());
      for (int i = 0; i < cases.size(); i++) {
        Files.write(file, new byte[16]);
        requests.clear();
        services.get(i).end(file.toString());
        ByteBuffer clock = ByteBuffer.wrap(Files.readAllBytes(file));
        Case each = cases.get(i);
        each.millis.add(Math.max(0, clock.getLong(8) - clock.getLong(0)) / 1e6);
        List<String> exits = requests.stream().filter(it -> it.contains("runtime.exit")).toList();
        each.reports += exits.size();
        each.texts += exits.toString().contains(SmallService.ERROR) ? 1 : 0;
      }
    } finally {
      services.forEach(each -> each.process().destroyForcibly());
      Files.delete(file);
    }
  }
}
