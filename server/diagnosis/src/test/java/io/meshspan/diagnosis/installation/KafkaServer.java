package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A broker or a controller, with the processes that it has during the week. */
final class KafkaServer {
  /**
   * The seconds at which a server's process ends, the next one starts, has loaded its logs, and has
   * caught up.
   */
  record Downtime(int stop, int start, int loaded, int inSync, boolean isCrash) {
    private static final int SESSION_TIMEOUT = 9;

    /** Takes the lengths of the three phases. */
    static Downtime planned(int stop, int down, int loading, int catchingUp) {
      int loaded = stop + down + loading;
      return new Downtime(stop, stop + down, loaded, loaded + catchingUp, false);
    }

    /** When the controller takes it out of the in-sync sets. */
    int removal() {
      return isCrash ? stop + SESSION_TIMEOUT : stop;
    }

    /** Its state in the metadata. */
    String stateAt(int second) {
      if (second < removal() || second >= loaded) {
        return "active";
      }
      if (second >= start) {
        return "starting";
      }
      if (isCrash) {
        return "fenced";
      }
      return second < stop + 2 ? "shutting_down" : "stopped";
    }
  }

  final int id;
  final String name;
  final List<Downtime> downtimes = new ArrayList<>();
  private final Random random;
  private int second;
  private int startedAt;
  private Resource process;
  private Downtime downtime;

  KafkaServer(int id) {
    this.id = id;
    this.name = "kafka-" + id;
    this.random = new Random(id);
  }

  void advanceTo(int now) {
    second = now;
    downtime = null;
    int start = -30 * Part.DAY;
    for (Downtime each : downtimes) {
      if (now >= each.start()) {
        start = Math.max(start, each.start());
      }
      if (now >= each.stop() && now <= each.inSync()) {
        downtime = each;
      }
    }
    if (start != startedAt) {
      startedAt = start;
      List<Attribute> attributes =
          new ArrayList<>(Spans.process("kafka", name, start).attributes());
      attributes.add(
          Attribute.of(
              "process.creation.time", Instant.EPOCH.plusNanos(Spans.nanos(start)).toString()));
      process = new Resource(attributes);
    }
  }

  /** The current one, or null. */
  Downtime downtime() {
    return downtime;
  }

  Resource process() {
    return process;
  }

  boolean isRunning() {
    return downtime == null || second >= downtime.start();
  }

  boolean isActive() {
    return downtime == null || second >= downtime.loaded();
  }

  /** True once in each period. Servers take turns. */
  boolean isDue(int period) {
    return (second + 7_919 * id) % period == 0;
  }

  Span report(String span, List<Attribute> attributes) {
    return Spans.span(random, process, span, second, attributes).build();
  }

  /** A span that ends now. Takes pairs of key and value. */
  Span operation(String span, double seconds, Object... pairs) {
    return Spans.span(random, process, span, second, Spans.attributes(pairs))
        .times(Spans.nanos(second - seconds), Spans.nanos(second))
        .build();
  }

  Span event(String span, Object... pairs) {
    return report(span, Spans.attributes(pairs));
  }
}
