package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;

/** The JVMs of one service, which an autoscaler and deployments start and stop gracefully. */
final class ReplicaSet {
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  /** Oldest first. */
  final List<ObservedJvm> jvms = new ArrayList<>();

  /** When one last shut down. */
  int stoppedAt = Integer.MIN_VALUE / 2;

  private final String service;
  private final Type type;
  private final Random random;
  private final Consumer<Span> spans;
  private int version;
  private int deployedAt = Integer.MIN_VALUE;
  private int restarting = -1;

  enum Type {
    DEPLOYMENT,
    /** Its nodes are members, and return under their names. */
    STATEFUL_SET,
    JOB,
    /** A job whose resource does not say so. */
    PLAIN_JOB
  }

  ReplicaSet(String service, Type type, Random random, Consumer<Span> spans) {
    this.service = service;
    this.type = type;
    this.random = random;
    this.spans = spans;
  }

  /** Adds JVMs that have run for an hour or two. */
  void fill(int size, int now) {
    while (jvms.size() < size) {
      jvms.add(start(jvms.size(), now - Part.HOUR - random.nextInt(Part.HOUR)));
    }
  }

  /** Starts JVMs, or stops the newest. */
  void scale(int size, int now) {
    while (restarting < 0 && jvms.size() < size) {
      jvms.add(start(jvms.size(), now + random.nextInt(ObservedJvm.POLL)));
    }
    while (restarting < 0 && jvms.size() > size) {
      stop(jvms.size() - 1, now);
    }
  }

  void deploy(int now) {
    version++;
    deployedAt = now;
  }

  /** Takes the next step of a deployment. A member is away until the step after its stop. */
  void roll(int now) {
    if (restarting >= 0) {
      jvms.add(restarting, start(restarting, now));
      restarting = -1;
      return;
    }
    for (int i = 0; i < jvms.size(); i++) {
      if (jvms.get(i).startedAt < deployedAt) {
        stop(i, now);
        if (type == Type.STATEFUL_SET) {
          restarting = i;
        } else {
          jvms.add(start(i, now));
        }
        return;
      }
    }
  }

  private void stop(int index, int now) {
    jvms.remove(index).exit(now);
    stoppedAt = now;
  }

  private ObservedJvm start(int index, int at) {
    if (type == Type.STATEFUL_SET) {
      String node = service + "-" + index;
      Resource resource = Spans.process(service, node, at);
      return new ObservedJvm(
          new ObservedJvm.Program(resource, node, version, true), at, random, spans);
    }
    StringBuilder suffix = new StringBuilder();
    random.ints(5, 0, LETTERS.length()).forEach(i -> suffix.append(LETTERS.charAt(i)));
    Resource resource =
        new Resource(
            Spans.attributes(
                "service.name",
                service,
                "service.namespace",
                "shop",
                "service.version",
                "1." + version,
                "service.instance.id",
                new UUID(random.nextLong(), random.nextLong()),
                "k8s.pod.name",
                service + "-7d9f8c6b5d-" + suffix,
                type == Type.JOB ? "k8s.cronjob.name" : "team",
                service));
    var program =
        new ObservedJvm.Program(resource, service + " " + suffix, version, type == Type.DEPLOYMENT);
    return new ObservedJvm(program, at, random, spans);
  }
}
