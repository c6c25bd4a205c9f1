package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** A process with the agent, which reports what its caller says has happened. Times are seconds. */
final class ObservedJvm {
  /** The agent looks at the process this often. */
  static final int POLL = 5;

  private static final long MAX_HEAP = 1L << 30;

  private static final List<String> SETTINGS =
      List.of("java.version", "-Xmx", "processors", "application version");

  /** As findings name it. */
  final String name;

  final int startedAt;
  private final Resource resource;
  private final String launch;
  private final boolean isServer;
  private final int version;
  private final Random random;
  private final Consumer<Span> spans;
  private final Map<LoggedMessage.Site, LoggedMessage> messages = new LinkedHashMap<>();
  private int heapShortSince = -1;

  /** What it runs. The resource names its node. */
  record Program(Resource resource, String name, int version, boolean isServer) {}

  /** One of the system's counters, with the value that the agent has learnt as usual. */
  record Counter(String name, String role, double usual, double threshold) {}

  ObservedJvm(Program program, int startedAt, Random random, Consumer<Span> spans) {
    this.resource = program.resource();
    this.name = program.name();
    this.launch = Integer.toHexString(name.hashCode());
    this.version = program.version();
    this.isServer = program.isServer();
    this.startedAt = startedAt;
    this.random = random;
    this.spans = spans;
  }

  int age(int now) {
    return now - startedAt;
  }

  boolean isPolled(int now) {
    return age(now) > 0 && age(now) % POLL == 0;
  }

  /** Sends the heartbeat, and the messages and settings that are due. */
  void poll(int now) {
    if (age(now) == POLL) {
      spans.accept(Spans.span(random, resource, "mesh.node_start", now - 3, List.of()).build());
    }
    send("runtime.status", now, "runtime.status.period", (double) POLL);
    for (LoggedMessage each : messages.values()) {
      if (each.isDue(now)) {
        send("runtime.message", now, each.report(now));
      }
    }
    if (age(now) % 300 == POLL) {
      send(
          "runtime.settings",
          now,
          "runtime.settings.scope",
          "jvm",
          "runtime.settings.names",
          SETTINGS,
          "runtime.settings.values",
          List.of("21.0.4", "1g", "2", "1." + version),
          "runtime.settings.total",
          SETTINGS.size());
    }
  }

  /** Logs at random since the last poll, at this mean rate. */
  void log(LoggedMessage.Site site, double perSecond, int now) {
    int events = (int) (perSecond * POLL + random.nextDouble());
    if (events > 0) {
      messages.computeIfAbsent(site, any -> new LoggedMessage(site, now)).add(events, now);
    }
  }

  /**
   * Reports the heap, and a shortage while it would be full within an hour.
   *
   * @param share of the limit
   * @param growth of the share, per second
   */
  void heap(double share, double growth, int now) {
    if (age(now) % 30 == POLL) {
      send(
          "runtime.resources",
          now,
          "runtime.resources.names",
          List.of("heap", "descriptors", "threads"),
          "runtime.resources.used",
          List.of((long) (share * MAX_HEAP), 210, 64),
          "runtime.resources.limits",
          List.of(MAX_HEAP, 65_536, 0));
    }
    double secondsLeft = (1 - share) / growth;
    if (share < 0.6 || secondsLeft > Part.HOUR) {
      heapShortSince = -1;
    } else if (age(now) % 10 == 0) {
      heapShortSince = heapShortSince < 0 ? now : heapShortSince;
      send(
          "runtime.shortage",
          now,
          "runtime.shortage.resource",
          "heap",
          "runtime.shortage.sign",
          "use",
          "runtime.shortage.scope",
          "process",
          "runtime.shortage.value",
          share * MAX_HEAP,
          "runtime.shortage.usual",
          0.4 * MAX_HEAP,
          "runtime.shortage.limit",
          MAX_HEAP,
          "runtime.shortage.age",
          (double) (now - heapShortSince),
          "runtime.shortage.time_left",
          secondsLeft);
    }
  }

  /** Reports the routine reading of a counter, once a minute. */
  void count(Counter counter, double value, int now) {
    if (age(now) % 60 == 0) {
      sendCounter(counter, value, now);
    }
  }

  /** Reports a counter that has stood out since a time, every ten seconds. */
  void countUnusual(Counter counter, double value, int since, int now) {
    if (age(now) % 10 == 0 && now > since) {
      sendCounter(
          counter,
          value,
          now,
          "runtime.counter.age",
          (double) (now - since),
          "runtime.counter.intervals",
          1 + (now - since) / POLL);
    }
  }

  private void sendCounter(Counter counter, double value, int now, Object... more) {
    Object[] pairs = {
      "runtime.counter.name", counter.name(),
      "runtime.counter.role", counter.role(),
      "runtime.counter.unit", counter.role().equals("latency") ? "seconds" : "per_second",
      "runtime.counter.value", value,
      "runtime.counter.usual", counter.usual(),
      "runtime.counter.threshold", counter.threshold()
    };
    send("runtime.counter", now, concat(pairs, more));
  }

  /** Reports threads that have stayed in one place since a time. */
  void stall(String activity, String function, int since, int now) {
    if (now - since >= POLL) {
      send(
          "runtime.thread_stall",
          now,
          "runtime.stall.activity",
          activity,
          "runtime.stall.time",
          (double) (now - since),
          "runtime.stall.thread_count",
          8,
          "thread.name",
          "worker-1",
          "code.function.name",
          function);
    }
  }

  void serve(int now) {
    double length = 0.01 * Math.exp(0.5 * random.nextGaussian());
    spans.accept(
        Spans.span(random, resource, "GET /", now, List.of())
            .kind(SpanKind.SERVER)
            .times(Spans.nanos(now - length), Spans.nanos(now))
            .build());
  }

  /** Shuts down gracefully: a server at SIGTERM, and a job when it has finished. */
  void exit(int now) {
    send(
        "runtime.exit",
        now,
        "runtime.exit.reason",
        isServer ? "signal" : "finished",
        "process.exit.code",
        isServer ? 143 : 0);
    spans.accept(Spans.span(random, resource, "mesh.node_stop", now, List.of()).build());
  }

  private void send(String span, int now, Object... pairs) {
    Object[] ofLaunch = {
      "runtime.uptime",
      (double) age(now),
      "runtime.launch.id",
      launch,
      "runtime.process.kind",
      "server"
    };
    Object[] all = concat(pairs, isServer ? ofLaunch : Arrays.copyOf(ofLaunch, 4));
    spans.accept(Spans.span(random, resource, span, now, Spans.attributes(all)).build());
  }

  private static Object[] concat(Object[] first, Object[] second) {
    Object[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }
}
