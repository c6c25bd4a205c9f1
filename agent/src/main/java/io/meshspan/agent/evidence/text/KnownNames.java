package io.meshspan.agent.evidence.text;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that spans carry anyway, and that a message may therefore keep. Thread-safe. */
public final class KnownNames {
  private static final int MAX_NAMES = 4096;
  private static final int MAX_LENGTH = 128;
  private static final Pattern NUMBER = Pattern.compile("-?\\d*");

  private static final int FIRST_SPANS = 32;
  private static final int LATER_SPANS_ONE_IN = 16;
  private static final int MAX_SPAN_NAMES = 256;
  private static final List<String> NODES =
      List.of(
          "mesh.node.id",
          "mesh.peer.id",
          "host.name",
          "replication.node.address",
          "mesh.client.address",
          "mesh.source.address",
          "consumer_group.member.host",
          "consumer_group.members.hosts");
  private static final List<String> DIRECTORIES =
      List.of("mesh.disk.directory", "replication.compactions.directories");

  /** Attributes that hold the same names. If one is redacted, none of them is read. */
  private static final List<List<String>> KINDS =
      List.of(
          NODES,
          List.of(
              "messaging.destination.name",
              "replication.partitions.names",
              "replication.offline.names",
              "replication.under_replicated.names",
              "consumer_group.partitions"),
          List.of("replication.table.name", "replication.unavailable.keyspaces"),
          List.of("messaging.consumer.group.name"),
          List.of("mesh.client.id", "consumer_group.member.name", "consumer_group.members.names"),
          DIRECTORIES);

  private static final String THREAD = "thread.name";
  private static final String RESOURCES = "runtime.resources.names";
  private static final String VOLUME = "volume ";
  private static final List<String> SOCKETS =
      List.of("runtime.tcp.address", "runtime.tcp.listeners");
  private static final List<String> SERVERS = List.of("server.address", "net.peer.name");

  /** As {@link #KINDS}, for names that no counter is labeled with. */
  private static final List<List<String>> OTHER_KINDS =
      List.of(
          SERVERS,
          List.of("service.name", "peer.service", "service.peer.name", "server.service.name"),
          List.of("k8s.pod.name"),
          List.of("db.namespace", "db.name"),
          List.of("db.collection.name", "db.sql.table"),
          List.of("http.route"),
          List.of(THREAD),
          List.of(RESOURCES));

  private static final int MAX_POOLS = 256;
  private static final Pattern THREAD_INDEX = Pattern.compile("(?<=[-#_])\\d{1,3}$");

  /** Threads' names without their index. They are apart, since each request may have a new one. */
  private final Map<String, Boolean> pools = new LinkedHashMap<>(64, 0.75f, true);

  private final Map<String, Boolean> names = new LinkedHashMap<>(64, 0.75f, true);
  private final Supplier<String> redacted;
  private final Predicate<String> isDataDirectory;
  private final Map<String, Integer> spansRead = new HashMap<>();
  private final Set<String> keys = new HashSet<>();
  private String keysSetting; // the redaction that the keys are for

  public KnownNames() {
    this(() -> "");
  }

  /** The argument supplies the setting {@code meshspan.redact}. */
  public KnownNames(Supplier<String> redacted) {
    this(redacted, path -> false);
  }

  /** A server whose start fails has sent no span with its directories, so they are asked for. */
  public KnownNames(Supplier<String> redacted, Predicate<String> isDataDirectory) {
    this.redacted = redacted;
    this.isDataDirectory = isDataDirectory;
  }

  /** Learns from a batch of redacted spans. Of frequent spans, it reads a sample. */
  public synchronized void learn(List<SpanData> spans) {
    for (SpanData span : spans) {
      int read =
          spansRead.getOrDefault(
              span.getName(), spansRead.size() < MAX_SPAN_NAMES ? 0 : FIRST_SPANS);
      if (read < FIRST_SPANS) {
        spansRead.put(span.getName(), read + 1);
        updateKeys();
        addAll(span.getResource().getAttributes());
      }
      if (read < FIRST_SPANS || ThreadLocalRandom.current().nextInt(LATER_SPANS_ONE_IN) == 0) {
        addAll(span.getAttributes());
      }
    }
  }

  private void updateKeys() {
    if (!redacted.get().equals(keysSetting)) {
      keysSetting = redacted.get();
      keys.clear();
      Stream.concat(KINDS.stream(), OTHER_KINDS.stream())
          .filter(it -> !isRedacted(it))
          .forEach(keys::addAll);
    }
  }

  private void addAll(Attributes attributes) {
    attributes.forEach(
        (key, value) -> {
          if (keys.contains(key.getKey())) {
            (value instanceof List<?> list ? list : List.of(value))
                .forEach(it -> addValue(key.getKey(), String.valueOf(it)));
          }
        });
  }

  private void addValue(String key, String value) {
    if (key.equals(THREAD)) {
      put(pools, poolOf(value), MAX_POOLS);
    } else if (!key.equals(RESOURCES)) {
      add(value);
    } else if (value.startsWith(VOLUME) && !isRedacted(DIRECTORIES)) {
      add(value.substring(VOLUME.length()));
    }
  }

  private static String poolOf(String thread) {
    return THREAD_INDEX.matcher(thread).replaceFirst("0");
  }

  private boolean isRedacted(List<String> kind) {
    for (String pattern : redacted.get().split(",", -1)) {
      String name = pattern.strip().replace("*", "");
      if (kind.stream()
          .anyMatch(it -> pattern.contains("*") ? it.startsWith(name) : it.equals(name))) {
        return true;
      }
    }
    return false;
  }

  /** Adds a name, in place of the least recently used one if need be. Ignores mere numbers. */
  public synchronized void add(String name) {
    if (name != null && !contains(name)) {
      put(names, name, MAX_NAMES);
    }
  }

  /** Adds a socket address of this process or of its peer, and its host. */
  public void addOwnAddress(String address) {
    if (!hidesAddresses() && !isRedacted(SOCKETS)) {
      add(address);
      add(address.substring(0, address.lastIndexOf(':')));
    }
  }

  private static void put(Map<String, Boolean> known, String name, int capacity) {
    if (name.length() <= MAX_LENGTH && !NUMBER.matcher(name).matches()) {
      known.put(name, true);
      if (known.size() > capacity) {
        known.remove(known.keySet().iterator().next());
      }
    }
  }

  /** Whether a span had the name of this thread, or of another one of its pool. */
  synchronized boolean containsThread(String name) {
    return pools.getOrDefault(poolOf(name), false);
  }

  synchronized boolean contains(String name) {
    return names.getOrDefault(name, false)
        || (isDataDirectory.test(name) && !isRedacted(DIRECTORIES));
  }

  /** Whether any kind of name is redacted. */
  public boolean hidesAny() {
    return KINDS.stream().anyMatch(this::isRedacted);
  }

  boolean hidesAddresses() {
    return isRedacted(NODES) || isRedacted(SERVERS);
  }
}
