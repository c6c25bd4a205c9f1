package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Services on Kubernetes, with deployments, autoscaling, cron jobs, nightly jobs, queues, sampling,
 * steady errors and Collectors that restart.
 */
final class ServiceCluster implements Part {
  private static final int FAULT_AT = 6 * DAY + 15 * HOUR + 40 * 60;

  /** Each night a report and an export run for ten minutes. */
  private static final int NIGHTLY_AT = 2 * HOUR;

  private final List<Workloads> services = new ArrayList<>();
  private final Fault failures =
      new Fault("failing-requests", "service0", FAULT_AT, FAULT_AT + 240);
  private final List<Fault> faults = new ArrayList<>(List.of(failures));

  private final Random random = new Random(Long.getLong("test.seed", 20_261_226L));
  private final double[] rates;

  private final List<Pod> jobs = new ArrayList<>();
  private final List<List<Span>> held = new ArrayList<>();
  private int now;

  /**
   * Creates this many services, at least 80. Below 100 known pods, a pod that ends counts as
   * missing.
   */
  ServiceCluster(int size) {
    rates = new double[size];
    for (int i = 0; i < rates.length; i++) {
      services.add(new Workloads("service" + i, i % 20 == 7, random));
      rates[i] = i == 0 ? 3 : Math.min(3, 0.1 * Math.exp(1.3 * random.nextGaussian()));
    }
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    now = second;
    int hour = now % DAY / 3_600;
    // Traffic falls to a fiftieth at ten, all at once.
    double load =
        hour >= 22 || hour < 6
            ? 0.02
            : 0.3 + 0.7 * Math.sin(Math.PI * (now % DAY / 3_600.0 - 6) / 16);
    for (int i = 0; i < rates.length; i++) {
      services.get(i).step(now, load);
      for (double at = gap(rates[i] * load); at < 1; at += gap(rates[i] * load)) {
        request(i, now + at);
      }
    }
    runJobs();
    runNightlyJobs();
    deliver(spans);
  }

  @Override
  public List<Fault> faults() {
    return faults;
  }

  /** Gives the busiest service three pods, and ends its deployments. */
  void holdBusiestService() {
    services.get(0).hold(3);
  }

  /** Plants a further fault, from now on. */
  Fault slowDownPod() {
    Pod pod = services.get(0).pick().orElseThrow();
    pod.slowdown = 300;
    String replica = "service0 " + pod.name.substring(pod.name.length() - 5);
    Fault fault = new Fault("slow-replica", replica, now, now + DAY);
    faults.add(fault);
    return fault;
  }

  private double gap(double rate) {
    return -Math.log(1 - random.nextDouble()) / rate;
  }

  private void request(int service, double at) {
    TraceId trace = new TraceId(1, random.nextLong() | 1);
    // Every tenth service keeps a quarter of its traces for half of the day, and does not say so.
    boolean isDropped = service % 10 == 3 && now % DAY > DAY / 2 && random.nextInt(4) > 0;
    Optional<Pod> pod = services.get(service).pick();
    if (!isDropped && pod.isPresent()) {
      var unused = serve(service, pod.get(), trace, Optional.empty(), at);
    }
  }

  /** Returns the duration. */
  private double serve(int service, Pod pod, TraceId trace, Optional<SpanId> parent, double at) {
    int route = random.nextInt(3);
    boolean missesCache = route == 2 && random.nextInt(5) == 0;
    double warmUp = 1 + 20 * Math.exp(-(at - pod.startedAt) / 15);
    double own =
        (missesCache ? 0.4 : 0.01) * Math.exp(0.8 * random.nextGaussian()) * warmUp * pod.slowdown;
    SpanId id = new SpanId(random.nextLong() | 1);
    int next = 2 * service + 1 + random.nextInt(2);
    double length =
        own
            + (next < rates.length && random.nextInt(3) == 0
                ? call(pod, next, trace, id, at + own)
                : 0);
    SpanBuilder span =
        pod.span(trace, "GET /route" + route, SpanKind.SERVER, at, length).parent(parent);
    if (random.nextDouble() < (service % 25 == 4 ? 0.3 : 0.005)
        || (service == 0 && failures.isActive(now))) {
      span.status(new Status(Status.Code.ERROR, "500"));
    }
    pod.record(span, id);
    return length;
  }

  private double call(Pod caller, int service, TraceId trace, SpanId parent, double at) {
    Optional<Pod> callee = services.get(service).pick();
    SpanId id = new SpanId(random.nextLong() | 1);
    if (service % 10 == 9) {
      caller.record(
          caller.span(trace, "send", SpanKind.PRODUCER, at, 0.002).parent(Optional.of(parent)), id);
      callee.ifPresent(consumer -> consume(consumer, trace, id, at, usualWait()));
      return 0.002;
    }
    boolean timesOut = callee.isEmpty() || random.nextInt(500) == 0;
    double length =
        timesOut ? 2 : 0.002 + serve(service, callee.get(), trace, Optional.of(id), at + 0.001);
    SpanBuilder span =
        caller.span(trace, "GET", SpanKind.CLIENT, at, length).parent(Optional.of(parent));
    caller.record(timesOut ? span.status(new Status(Status.Code.ERROR, "timeout")) : span, id);
    return length;
  }

  private double usualWait() {
    return 0.01 + (random.nextInt(10) == 0 ? 30 * random.nextDouble() : 0);
  }

  /** The consumer's span begins with its poll, long before the message. */
  private void consume(Pod consumer, TraceId trace, SpanId message, double sentAt, double wait) {
    double end = sentAt + wait;
    double start =
        Math.min(
            end,
            consumer.polledAt > 0 ? consumer.polledAt : Math.max(consumer.startedAt, sentAt - 5));
    consumer.polledAt = end;
    consumer.record(
        consumer
            .span(trace, "receive", SpanKind.CONSUMER, start, end - start)
            .parent(Optional.of(message)),
        new SpanId(random.nextLong() | 1));
  }

  /**
   * Ten cron jobs of three parallel pods, every quarter of an hour. Half say that they are jobs.
   */
  private void runJobs() {
    int job = now % 900 / 90;
    for (int i = 0; now % 90 == 0 && i < 3; i++) {
      String name = "job" + job + "-" + now + "-" + "bcd".charAt(i) + "x7kq";
      Pod pod =
          new Pod(
              "job" + job,
              name,
              now,
              random,
              job % 2 == 0 ? "k8s.cronjob.name" : "team",
              "job" + job);
      pod.stopsAt = now + 20 + random.nextInt(200);
      jobs.add(pod);
    }
    for (Pod pod : jobs) {
      if (now < pod.stopsAt) {
        pod.record(
            pod.span(new TraceId(2, random.nextLong() | 1), "copy", SpanKind.INTERNAL, now, 0.5),
            new SpanId(random.nextLong() | 1));
      }
    }
    jobs.removeIf(pod -> pod.isGone(now));
  }

  /** The report sends heavy requests over one connection. The export outruns its consumers. */
  private void runNightlyJobs() {
    int elapsed = now % DAY - NIGHTLY_AT;
    if (elapsed < 0 || elapsed >= 600) {
      return;
    }
    for (int service = 0; service + 9 < rates.length; service += 50) {
      services.get(service).oldest().ifPresent(this::serveReport);
      Workloads consumers = services.get(service + 9);
      services.get(service + 4).oldest().ifPresent(pod -> export(pod, consumers, elapsed / 4.0));
    }
  }

  private void serveReport(Pod pod) {
    TraceId trace = new TraceId(3, random.nextLong() | 1);
    pod.record(
        pod.span(trace, "GET /route0", SpanKind.SERVER, now, 0.7 + 0.2 * random.nextDouble()),
        new SpanId(random.nextLong() | 1));
  }

  private void export(Pod producer, Workloads consumers, double wait) {
    TraceId trace = new TraceId(4, random.nextLong() | 1);
    SpanId id = new SpanId(random.nextLong() | 1);
    producer.record(producer.span(trace, "send", SpanKind.PRODUCER, now, 0.002), id);
    consumers.pick().ifPresent(consumer -> consume(consumer, trace, id, now, 0.01 + wait));
  }

  /**
   * Each hour, one host's Collector restarts and loses 30 s. Every third hour the central one does,
   * and the spans of 45 s come late.
   */
  private void deliver(Consumer<Span> spans) {
    int lostHost = now % 3_600 >= 600 && now % 3_600 < 630 ? now / 3_600 % 20 : -1;
    for (List<Pod> pods :
        Stream.concat(services.stream().map(each -> each.pods), Stream.of(jobs)).toList()) {
      for (Pod pod : pods) {
        List<Span> batch = pod.export(now);
        if (!batch.isEmpty() && pod.host != lostHost) {
          held.add(batch);
        }
      }
    }
    if (now % 10_800 < 1_200 || now % 10_800 >= 1_245) {
      held.forEach(batch -> batch.forEach(spans));
      held.clear();
    }
  }
}
