package io.meshspan.demo.launcher;

import io.meshspan.cli.common.ProgramName;
import io.meshspan.fixture.kafka.Broker;
import io.meshspan.fixture.kafka.BrokerPorts;
import io.meshspan.fixture.kafka.KafkaJars;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three Kafka brokers with the agent, and a producer. */
final class KafkaCluster implements DemoSystem {
  private static final int BROKERS = 3;
  private static final int BROKER_MEGABYTES = 384;
  private static final int PRODUCER_MEGABYTES = 128;

  // By name, since this process cannot load it: it lacks Kafka's client.
  private static final String PRODUCER = "io.meshspan.fixture.kafka.client.ProducerMain";

  private final Plan plan;
  private final List<BrokerPorts> ports;
  private final KafkaFaults faults = new KafkaFaults();
  private final List<BrokerProcess> brokers = new CopyOnWriteArrayList<>();
  private volatile Optional<ProducerProcess> producer = Optional.empty();
  private Optional<Watchdog> watchdog = Optional.empty();
  private String agentOption = "";

  /**
   * The options of the demo.
   *
   * @param agent the agent's jar
   * @param rate records a second
   */
  record Plan(
      KafkaJars jars,
      Path agent,
      DemoDirectory directory,
      int portOffset,
      int partitions,
      int rate) {}

  KafkaCluster(Plan plan) {
    this.plan = plan;
    this.ports =
        IntStream.rangeClosed(1, BROKERS).mapToObj(id -> portsOf(id, plan.portOffset())).toList();
  }

  /** Among the ports of the mesh's nodes, so that the same offsets are valid. */
  private static BrokerPorts portsOf(int id, int offset) {
    int replication = 17_200 + id + offset;
    int controller = 17_300 + id + offset;
    return new BrokerPorts(
        17_100 + id + offset,
        new BrokerPorts.Listener(replication + BROKERS, replication),
        new BrokerPorts.Listener(controller + BROKERS, controller));
  }

  @Override
  public void checkPorts() {
    for (int id = 1; id <= BROKERS; id++) {
      BrokerPorts broker = ports.get(id - 1);
      String name = Broker.name(id);
      NodePorts.checkFree(broker.clients(), "clients", name);
      NodePorts.checkFree(broker.replication().bound(), "replication", name);
      NodePorts.checkFree(broker.replication().advertised(), "replication", name);
      NodePorts.checkFree(broker.controller().bound(), "controller", name);
      NodePorts.checkFree(broker.controller().advertised(), "controller", name);
    }
  }

  @Override
  public void start(int otlpHttpPort, Consumer<String> messages) {
    watchdog = Optional.of(Watchdog.start());
    agentOption = Broker.agentOption(plan.agent(), otlpHttpPort);
    for (int id = 1; id <= BROKERS; id++) {
      brokers.add(broker(id, watchdog.get()));
    }
    producer = Optional.of(producer(otlpHttpPort, watchdog.get(), messages));
    processes().forEach(DemoProcess::start);
  }

  private BrokerProcess broker(int id, Watchdog watchdog) {
    String name = Broker.name(id);
    Broker broker = new Broker(id, ports, plan.directory().of(name), plan.jars());
    List<String> options = DemoProcess.jvmOptions(BROKER_MEGABYTES);
    options.add(agentOption);
    List<BrokerProxy> proxies =
        Stream.of(broker.ports().replication(), broker.ports().controller())
            .map(listener -> new BrokerProxy(listener, source -> faults.link(source, id)))
            .toList();
    return new BrokerProcess(name, broker, options, proxies, watchdog);
  }

  private ProducerProcess producer(int otlpHttpPort, Watchdog watchdog, Consumer<String> messages) {
    String classPath =
        System.getProperty("java.class.path") + File.pathSeparator + plan.jars().client();
    List<String> command = DemoProcess.java(PRODUCER_MEGABYTES);
    command.addAll(List.of("-cp", classPath, PRODUCER, BrokerPorts.bootstrapServers(ports)));
    command.addAll(List.of(String.valueOf(plan.partitions()), String.valueOf(plan.rate())));
    command.add("http://" + BrokerPorts.HOST + ":" + otlpHttpPort);
    return new ProducerProcess(command, plan.directory().of("producer"), watchdog, messages);
  }

  @Override
  public List<BrokerProcess> nodes() {
    return brokers;
  }

  @Override
  public List<DemoProcess> processes() {
    return Stream.<DemoProcess>concat(brokers.stream(), producer.stream()).toList();
  }

  /** The active controller, by the highest epoch; an old one may not know that it was replaced. */
  @Override
  public Optional<Leader> leader() {
    return brokers.stream()
        .flatMap(broker -> broker.quorumState().stream())
        .max(
            Comparator.comparingLong(Broker.QuorumState::epoch)
                .thenComparingInt(Broker.QuorumState::leaderId))
        .filter(state -> state.leaderId() >= 1)
        .map(state -> new Leader(brokers.get(state.leaderId() - 1), state.epoch()))
        .filter(leader -> leader.node().isReady());
  }

  @Override
  public Set<String> links() {
    Set<String> links = new TreeSet<>();
    for (int one = 1; one <= BROKERS; one++) {
      for (int other = one + 1; other <= BROKERS; other++) {
        links.add(Fault.link(Broker.name(one), Broker.name(other)));
      }
    }
    return links;
  }

  @Override
  public FaultEffects faults() {
    return faults;
  }

  @Override
  public void printIntroduction(PrintWriter out, String page) {
    out.printf(
        """
        Meshspan demo: %1$d unmodified brokers of Kafka %2$s, a producer, and the page.

          Page         %3$s
          Brokers      %4$s
          Their flag   %5$s
          Broker logs  %6$s

        Traces to look at:
          Sends with acks=all         %3$s/traces?service=order-producer
          Replication of partitions   %3$s/traces?operation=replication.commit
          Elections of a controller   %3$s/traces?operation=raft.leader_election

        To inject a fault, run "%7$s". It kills the active controller.
        To see what Meshspan makes of it, run "%8$s".
        """,
        BROKERS,
        KafkaJars.version(),
        page,
        BrokerPorts.bootstrapServers(ports),
        agentOption,
        brokers.get(0).log() + plan.directory().retentionNote(),
        Demo.commandLine("fault start kill leader", plan.portOffset()),
        ProgramName.commandLine(
            "findings" + (plan.portOffset() == 0 ? "" : " --endpoint " + page)));
  }

  @Override
  public String status(String received) {
    return String.format(
        "%d/%d brokers up · %s · %s · %s",
        brokers.stream().filter(DemoProcess::isReady).count(),
        BROKERS,
        leader().map(leader -> "controller " + leader.node().name()).orElse("no controller"),
        producer.map(ProducerProcess::status).orElseThrow(),
        received);
  }

  @Override
  public Optional<String> conclusion() {
    return Optional.empty();
  }

  /**
   * Kills the processes. Brokers that all shut down at once would wait for a controller that is
   * gone, and Kafka recovers its logs at the next start.
   */
  @Override
  public void close() {
    processes().forEach(DemoProcess::stop);
    processes().forEach(process -> process.awaitEnd(Duration.ZERO));
    watchdog.ifPresent(Watchdog::close);
  }
}
