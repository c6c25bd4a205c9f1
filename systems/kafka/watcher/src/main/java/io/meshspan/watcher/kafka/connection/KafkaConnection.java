package io.meshspan.watcher.kafka.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.KafkaThread;
import org.apache.kafka.common.utils.Utils;

/** An admin client that has reached its cluster. */
public final class KafkaConnection implements AutoCloseable {
  private static final String ADDRESS = "(\\w+://)?[\\w.:%\\[\\]-]+:\\d{1,5}";

  /** Only for a name lookup or a login that hangs. A probe gives up sooner. */
  private final long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();

  private final Map<String, MetadataResponse> answers = new ConcurrentHashMap<>();
  private final Map<String, Throwable> failures = new ConcurrentHashMap<>();
  private final Map<String, Object> settings;
  private final Admin admin;
  private final String clusterId;

  private KafkaConnection(List<String> given, Map<String, Object> own) throws ConnectionException {
    settings = Map.copyOf(own);
    var login = Probe.login(settings); // while it is open, all connections share its token
    try (login) {
      MetadataResponse cluster = probeAll(given, "cannot connect to ");
      clusterId = String.valueOf(cluster.clusterId());
      Map<String, Integer> ids = new TreeMap<>();
      cluster.brokers().forEach(at -> ids.put(Utils.formatAddress(at.host(), at.port()), at.id()));
      probeAll(
          List.copyOf(ids.keySet()),
          "the cluster answers, but not at the addresses in its advertised.listeners: ");
      // The client would wait for a frozen broker. It gets none, and a connection to a live one.
      var dead = given.stream().filter(at -> failures.get(at) instanceof ConnectException);
      own.put("bootstrap.servers", Stream.concat(answers.keySet().stream(), dead).toList());
      admin = Admin.create(own);
      ids.keySet().retainAll(answers.keySet());
      var options = new DescribeFeaturesOptions().nodeId(ids.values().iterator().next());
      var call = admin.describeFeatures(options.timeoutMs(3000)).featureMetadata();
      call.toCompletionStage().toCompletableFuture().exceptionally(e -> null).join();
    }
  }

  /** Connects, or says within about 10 seconds what is wrong. */
  public static KafkaConnection open(
      String bootstrapServers, Optional<Path> config, List<Path> loginJars)
      throws ConnectionException {
    List<String> given = List.of(bootstrapServers.strip().split("\\s*,\\s*"));
    if (given.isEmpty()
        || !given.stream().allMatch(at -> at.matches(ADDRESS) && Utils.getPort(at) < 65_536)) {
      throw new ConnectionException("--bootstrap-server is malformed; write HOST:PORT[,HOST:PORT]");
    }
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    try {
      URL[] jars = new URL[loginJars.size()];
      for (int i = 0; i < jars.length; i++) {
        jars[i] = loginJars.get(i).toRealPath().toUri().toURL();
      }
      // Kafka and JAAS load classes through it, and the client's threads inherit it.
      Thread.currentThread().setContextClassLoader(new URLClassLoader(jars, original));
      return new KafkaConnection(given, ClientSettings.read(config));
    } catch (IOException | RuntimeException | LinkageError e) {
      String where = config.map(Path::toString).orElse("the client's settings");
      throw new ConnectionException("cannot use " + where + ": " + Failure.describe(e));
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
  }

  /** Returns one answer. After the first, the other addresses get half a second. */
  private MetadataResponse probeAll(List<String> all, String problem) throws ConnectionException {
    var threads = all.stream().map(at -> KafkaThread.daemon("probe", () -> probe(at))).toList();
    threads.forEach(Thread::start);
    int turns = 25;
    while (turns > 0
        && threads.stream().anyMatch(Thread::isAlive)
        && System.nanoTime() - deadline < 0) {
      Utils.sleep(20);
      turns -= all.stream().anyMatch(answers::containsKey) ? 1 : 0;
    }
    StringJoiner message = new StringJoiner("\n  and ", problem, "");
    message.setEmptyValue("the cluster lists no broker; try again when one has started");
    for (String at : all) {
      if (answers.containsKey(at)) {
        return answers.get(at);
      }
      message.add(at + ": " + Failure.describe(failures.getOrDefault(at, new TimeoutException())));
    }
    throw new ConnectionException(message.toString());
  }

  private void probe(String at) {
    try {
      var address = new InetSocketAddress(Utils.getHost(at), Utils.getPort(at));
      answers.put(at, new Probe(address).ask(settings));
    } catch (IOException | ConnectionException | RuntimeException | LinkageError e) {
      failures.put(at, e);
    }
  }

  public Admin admin() {
    return admin;
  }

  public String clusterId() {
    return clusterId;
  }

  /** Says why a call has failed, as a clause without secrets. */
  public String explain(Throwable failure) {
    return Failure.of(failure).reason();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
