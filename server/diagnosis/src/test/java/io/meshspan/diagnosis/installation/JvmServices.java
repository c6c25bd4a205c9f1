package io.meshspan.diagnosis.installation;

import io.meshspan.diagnosis.installation.LoggedMessage.Site;
import io.meshspan.diagnosis.installation.ObservedJvm.Counter;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Services with JVM diagnostics: {@code search} has 100 replicas by day, {@code checkout} scales
 * every few minutes, {@code reports} scales to zero at night, {@code store} has members and a
 * nightly compaction, and two batch jobs finish. All log warnings and errors while healthy.
 */
final class JvmServices implements Part {
  static final int FAULTS_AT = 6 * DAY + 11 * HOUR;

  /** It runs for 20 minutes, also during the week's restart of the backend. */
  private static final int COMPACTION_AT = HOUR + 20 * 60;

  private static final int SCALING_PERIOD = 180;
  private static final int SCALING_OFFSET = 30;

  private static final Site DEPRECATED = new Site("warn", "Parameter … is deprecated", "");
  private static final Site CACHE = new Site("info", "Refreshed the cache", "");
  private static final Site COLD = new Site("warn", "The pool is not ready yet", "");
  private static final Site SLOW_FLUSH = new Site("warn", "Flush took too long", "");
  private static final Site BAD_INPUT =
      new Site("error", "Request failed", "java.lang.NumberFormatException: For input string: …");
  private static final Site RESET =
      new Site("warn", "Client went away", "java.io.IOException: Broken pipe");
  private static final Site REFUSED =
      new Site("warn", "Cannot reach a peer", "java.net.ConnectException: Connection refused");
  private static final Site FOREIGN_DISK =
      new Site("error", "Export skipped", "java.sql.SQLException: No space left on device");
  private static final List<Site> STORM =
      IntStream.range(0, 10).mapToObj(i -> new Site("error", "Bad field " + i, "")).toList();

  private static final Counter REQUESTS = new Counter("requests", "load", 100, 500);
  private static final Counter FAILURES = new Counter("failed requests", "errors", 0.05, 1);
  private static final Counter LATENCY = new Counter("request time", "latency", 0.01, 0.5);

  private final Random random = new Random(Long.getLong("test.seed", 20_270_101L));
  private final List<Span> sent = new ArrayList<>();
  private final ReplicaSet search = replicas("search", ReplicaSet.Type.DEPLOYMENT);
  private final ReplicaSet checkout = replicas("checkout", ReplicaSet.Type.DEPLOYMENT);
  private final ReplicaSet reports = replicas("reports", ReplicaSet.Type.DEPLOYMENT);
  private final ReplicaSet store = replicas("store", ReplicaSet.Type.STATEFUL_SET);
  private final ReplicaSet invoices = replicas("invoices", ReplicaSet.Type.JOB);
  private final ReplicaSet cleanup = replicas("cleanup", ReplicaSet.Type.PLAIN_JOB);
  private final List<Fault> faults = new ArrayList<>();
  private int now = -1;
  private int timeOfDay;

  /** 1 at noon. */
  private double load;

  private ReplicaSet replicas(String service, ReplicaSet.Type type) {
    return new ReplicaSet(service, type, random, sent::add);
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    boolean isFirst = now < 0;
    now = second;
    timeOfDay = now % DAY;
    load = Math.max(0.1, Math.sin(Math.PI * (timeOfDay - 4 * HOUR) / (18 * HOUR)));
    if (isFirst) {
      search.fill(searchSize(), now);
      checkout.fill(8, now);
      store.fill(5, now);
    }
    scale();
    deploy();
    plantFaults();

    poll(search, this::runSearch);
    poll(checkout, this::runService);
    poll(reports, this::runService);
    poll(store, this::runStore);
    poll(invoices, this::runJob);
    poll(cleanup, this::runJob);
    sent.forEach(spans);
    sent.clear();
  }

  /** The faults that have been planted so far. Each takes the oldest JVM that has no other. */
  @Override
  public List<Fault> faults() {
    return faults;
  }

  private int searchSize() {
    return (int) Math.max(10, Math.min(100, 125 * load));
  }

  private void scale() {
    if (now % 120 == 0) {
      search.scale(searchSize(), now);
    }
    if (now % SCALING_PERIOD == SCALING_OFFSET) {
      checkout.scale(2 + (int) (10 * load * (0.6 + 0.8 * random.nextDouble())), now);
    }
    if (now % 60 == 0) {
      reports.scale(timeOfDay >= 7 * HOUR && timeOfDay < 20 * HOUR ? 2 : 0, now);
      store.scale(timeOfDay >= 6 * HOUR && timeOfDay < 23 * HOUR ? 5 : 4, now);
    }
    invoices.scale(now % 1_200 < 200 ? 3 : 0, now);
    cleanup.scale(now % HOUR < 600 ? 1 : 0, now);
  }

  private void deploy() {
    if (timeOfDay == 14 * HOUR && now < 5 * DAY) {
      search.deploy(now);
    }
    if (timeOfDay % (4 * HOUR) == HOUR) {
      checkout.deploy(now);
    }
    if (now % (2 * DAY) == 10 * HOUR) {
      store.deploy(now);
    }
    if (now % 6 == 0) {
      search.roll(now);
      checkout.roll(now);
    }
    if (now % 90 == 0) {
      store.roll(now);
    }
  }

  private void plantFaults() {
    if (now == FAULTS_AT) {
      faults.add(new Fault("deadlock", search.jvms.get(0).name, now, now + 90));
      faults.add(new Fault("scarce-resource", store.jvms.get(0).name, now, now + 420));
      checkout.scale(checkout.jvms.size() - 2, now);
    } else if (now == FAULTS_AT + 20) {
      faults.add(new Fault("stuck-threads", checkout.jvms.get(0).name, now, now + 180, true));
    } else if (now == FAULTS_AT + 300) {
      faults.add(new Fault("degraded-server", search.jvms.get(1).name, now, now + 120));
    }
  }

  /** When the JVM's fault of this kind began, or -1 if it has none. */
  private int faultSince(String kind, ObservedJvm jvm) {
    for (Fault each : faults) {
      if (each.isActive(now) && each.kind().equals(kind) && each.subject().equals(jvm.name)) {
        return each.from();
      }
    }
    return -1;
  }

  private void poll(ReplicaSet replicas, Consumer<ObservedJvm> work) {
    for (ObservedJvm each : replicas.jvms) {
      if (each.isPolled(now)) {
        work.accept(each);
        each.poll(now);
      }
    }
  }

  /** What any server does: it starts cold, logs, and counts its requests. */
  private void runServer(ObservedJvm jvm) {
    jvm.log(DEPRECATED, 0.2 * load, now);
    jvm.log(CACHE, 0.05, now);
    jvm.log(BAD_INPUT, 0.001 * load, now);
    jvm.log(RESET, 0.001 * load, now);
    jvm.count(REQUESTS, 200 * load * (0.8 + 0.4 * random.nextDouble()), now);
    if (jvm.age(now) <= 40) {
      jvm.log(COLD, 0.5, now);
      jvm.countUnusual(LATENCY, 0.8, jvm.startedAt, now);
    }
  }

  /** The old generation fills up to a peak, and is then collected. */
  private void sawtooth(ObservedJvm jvm, double peak, int period) {
    double growth = (peak - 0.35) / period;
    jvm.heap(0.35 + growth * (jvm.age(now) % period), growth, now);
  }

  private void runSearch(ObservedJvm jvm) {
    runServer(jvm);
    sawtooth(jvm, 0.55, 1_500);
    // A partner sends malformed requests to all replicas. It does so daily, and during the faults.
    if (timeOfDay >= FAULTS_AT % DAY - 30 && timeOfDay < FAULTS_AT % DAY + 420) {
      STORM.forEach(site -> jvm.log(site, 1, now));
    }

    int deadlockedAt = faultSince("deadlock", jvm);
    if (deadlockedAt >= 0) {
      jvm.stall("deadlock", "com.example.Index.swap", deadlockedAt, now);
    }
    int degradedAt = faultSince("degraded-server", jvm);
    if (degradedAt >= 0) {
      jvm.countUnusual(FAILURES, 40, degradedAt, now);
    }
  }

  private void runService(ObservedJvm jvm) {
    runServer(jvm);
    sawtooth(jvm, 0.68, 900);
    if (random.nextDouble() < load) {
      jvm.serve(now);
    }
    jvm.count(FAILURES, 0.1 * random.nextDouble(), now);
    if (now - checkout.stoppedAt < 15) { // calls still go to a replica that has shut down
      jvm.log(REFUSED, 0.4, now);
    }

    int scaledAt = now - (now - SCALING_OFFSET) % SCALING_PERIOD;
    if (checkout.stoppedAt == scaledAt && now - scaledAt < 15) { // a few requests fail
      jvm.countUnusual(FAILURES, 3, scaledAt, now);
    }

    int hungAt = faultSince("stuck-threads", jvm);
    if (hungAt >= 0) {
      jvm.stall("socket", "com.example.Payments.charge", hungAt, now);
    }
  }

  private void runStore(ObservedJvm jvm) {
    runServer(jvm);
    jvm.count(FAILURES, 0.1 * random.nextDouble(), now);
    if (now - store.stoppedAt < 100) {
      jvm.log(REFUSED, 1, now);
    }
    int compacting = timeOfDay - COMPACTION_AT;
    if (compacting >= 0 && compacting < 1_200) {
      jvm.log(SLOW_FLUSH, 0.3, now);
      jvm.countUnusual(REQUESTS, 3_000, now - compacting, now);
      if (compacting % 300 < 15) {
        jvm.stall("file", "com.example.Segment.sync", now - compacting % 300, now);
      }
    }

    int leakingAt = faultSince("scarce-resource", jvm);
    if (leakingAt >= 0) {
      jvm.heap(0.57 + 0.001 * (now - leakingAt), 0.001, now);
    } else {
      sawtooth(jvm, 0.85, 2 * HOUR); // G1 lets garbage grow this far
    }
  }

  private void runJob(ObservedJvm jvm) {
    sawtooth(jvm, 0.8, 120);
    jvm.log(DEPRECATED, 0.5, now);
    jvm.log(FOREIGN_DISK, 0.002, now);
    if (jvm.age(now) % 100 < 40) {
      jvm.stall("socket", "com.example.Export.query", now - jvm.age(now) % 100, now);
    }
  }
}
