package io.meshspan.diagnosis.installation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The pods of one simulated service, and what Kubernetes does with them. Times are seconds. */
final class Workloads {
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  final String service;
  final List<Pod> pods = new ArrayList<>();

  private final Random random;
  private final boolean isStateful;
  private final boolean hasVersion;
  private final int baseSize;
  private final List<Pod> outdated = new ArrayList<>();
  private final List<Pod> ready = new ArrayList<>();
  private int version;
  private double nextStepAt;
  private String toStart = "";

  Workloads(String service, boolean isStateful, Random random) {
    this.service = service;
    this.isStateful = isStateful;
    this.random = random;
    this.hasVersion = random.nextBoolean();
    this.baseSize = isStateful ? 3 : 1 + random.nextInt(4);
    for (int i = 0; i < baseSize; i++) {
      start(isStateful ? service + "-" + i : newName(), -600);
    }
  }

  private String newName() {
    StringBuilder name = new StringBuilder(service + "-7d9f8c6b5d-");
    random.ints(5, 0, LETTERS.length()).forEach(i -> name.append(LETTERS.charAt(i)));
    return name.toString();
  }

  private void start(String name, double now) {
    Pod pod =
        hasVersion
            ? new Pod(service, name, now, random, "service.version", "1." + version)
            : new Pod(service, name, now, random);
    pods.add(pod);
    ready.add(pod);
  }

  private void stop(Pod pod, double now) {
    pod.stopsAt = now;
    ready.remove(pod);
    outdated.remove(pod);
  }

  /** Empty while a deployment has left no pod. */
  Optional<Pod> pick() {
    return ready.isEmpty()
        ? Optional.empty()
        : Optional.of(ready.get(random.nextInt(ready.size())));
  }

  Optional<Pod> oldest() {
    return ready.stream().findFirst();
  }

  /**
   * Advances by a second.
   *
   * @param load 1 at noon
   */
  void step(int now, double load) {
    pods.removeIf(pod -> pod.isGone(now));
    if (now < nextStepAt) {
      return;
    }
    if (!toStart.isEmpty()) {
      start(toStart, now);
      toStart = "";
      nextStepAt = now + 10;
    } else if (!outdated.isEmpty()) {
      replace(outdated.get(0), now);
    } else if (random.nextInt(40_000) == 0) {
      version++;
      outdated.addAll(ready);
    } else if (!isStateful && random.nextInt(600) == 0) {
      scale((int) Math.ceil(baseSize * (0.5 + load) * (0.8 + 0.4 * random.nextDouble())), now);
    }
  }

  /** A StatefulSet, and half of the Deployments, stop a pod before they start the next. */
  private void replace(Pod pod, int now) {
    toStart = isStateful ? pod.name : newName();
    if (!isStateful && baseSize % 2 == 1) {
      start(toStart, now);
      toStart = "";
    }
    stop(pod, now);
    nextStepAt = now + 5 + random.nextInt(60);
  }

  /** Scales to this size, and changes nothing from now on. */
  void hold(int size) {
    scale(size, 0);
    nextStepAt = Double.POSITIVE_INFINITY;
  }

  private void scale(int size, int now) {
    while (ready.size() < size) {
      start(newName(), now);
    }
    while (ready.size() > size) {
      stop(ready.get(random.nextInt(ready.size())), now);
    }
  }
}
