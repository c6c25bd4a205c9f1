package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulated spans of nodes that differ from the reference mesh in names, size and pace. Times are
 * seconds since the start.
 */
final class Scene {
  static final long START = 1_790_000_000_000_000_000L;

  final Random random = new Random(Long.getLong("test.seed", 20_261_127L));
  private final List<Span> spans = new ArrayList<>();
  private final Map<String, Resource> resources = new HashMap<>();

  private final Map<String, String> traceStates = new HashMap<>();

  /** A span that is being described. */
  final class Draft {
    private final String node;
    private final String name;
    private final double start;
    private final List<Attribute> attributes = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private double seconds = 0.002;
    private Status status = Status.UNSET;
    private SpanKind kind = SpanKind.INTERNAL;
    private Optional<Span> parent = Optional.empty();

    private Draft(String node, String name, double start) {
      this.node = node;
      this.name = name;
      this.start = start;
    }

    Draft with(String key, Object value) {
      if (value instanceof List<?> list) {
        List<AttributeValue> texts =
            list.stream()
                .<AttributeValue>map(each -> new AttributeValue.StringValue(each.toString()))
                .toList();
        attributes.add(new Attribute(key, new AttributeValue.ArrayValue(texts)));
      } else {
        attributes.add(
            value instanceof Integer number
                ? Attribute.of(key, number)
                : Attribute.of(key, value.toString()));
      }
      return this;
    }

    Draft event(String event, String... pairs) {
      List<Attribute> all = new ArrayList<>();
      for (int i = 0; i < pairs.length; i += 2) {
        all.add(Attribute.of(pairs[i], pairs[i + 1]));
      }
      events.add(new Event(event, nanos(start), all, 0));
      return this;
    }

    /** Adds an activity of its thread. The first frame that begins with "shop." is its function. */
    Draft activity(String type, double from, double length, String owner, String... frames) {
      List<Attribute> attributes = new ArrayList<>();
      attributes.add(Attribute.of("runtime.activity.type", type));
      attributes.add(
          new Attribute("runtime.activity.duration", new AttributeValue.DoubleValue(length)));
      attributes.add(Attribute.of("runtime.lock.owner.name", owner));
      attributes.add(
          Attribute.of(
              "code.stacktrace",
              Stream.of(frames)
                  .map(each -> "at " + each + "(Unknown Source)")
                  .collect(Collectors.joining("\n"))));
      Stream.of(frames)
          .filter(each -> each.startsWith("shop."))
          .findFirst()
          .ifPresent(each -> attributes.add(Attribute.of("code.function.name", each)));
      events.add(new Event("runtime.activity", nanos(from), attributes, 0));
      return this;
    }

    /** Fails with an exception, as OpenTelemetry's Java agent records it. */
    Draft throwing(String type, String message) {
      events.add(
          new Event(
              "exception",
              nanos(start),
              List.of(
                  Attribute.of("exception.type", type), Attribute.of("exception.message", message)),
              0));
      return failing("");
    }

    Draft lasting(double length) {
      seconds = length;
      return this;
    }

    Draft failing(String message) {
      status = new Status(Status.Code.ERROR, message);
      return this;
    }

    Draft as(SpanKind other) {
      kind = other;
      return this;
    }

    Draft below(Span other) {
      parent = Optional.of(other);
      return this;
    }

    Draft linkedTo(TraceId trace, SpanId span) {
      links.add(Link.to(trace, span));
      return this;
    }

    Span add() {
      TraceId trace = parent.map(Span::traceId).orElseGet(() -> new TraceId(1, random.nextLong()));
      Span span =
          Span.builder(trace, new SpanId(random.nextLong()), name)
              .parent(parent.map(Span::spanId))
              .kind(kind)
              .status(status)
              .times(nanos(start), nanos(start + seconds))
              .attributes(attributes)
              .events(events)
              .links(links)
              .traceState(traceStates.getOrDefault(node, ""))
              .resource(resources.computeIfAbsent(node, Scene.this::newProcess))
              .build();
      String threshold = span.traceState().replace("ot=th:", "");
      if (Long.toHexString(trace.low() | 1L << 63).substring(2).compareTo(threshold) >= 0) {
        spans.add(span);
      }
      return span;
    }
  }

  /** A node is a service, or a service and a configured instance id such as {@code etcd n2}. */
  Draft span(String node, String name, double start) {
    return new Draft(node, name, start);
  }

  private Resource newProcess(String node) {
    String[] parts = node.split(" ", 2);
    String id =
        parts.length > 1 ? parts[1] : new UUID(random.nextLong(), random.nextLong()).toString();
    return new Resource(
        List.of(Attribute.of("service.name", parts[0]), Attribute.of("service.instance.id", id)));
  }

  /** Adds attributes, as pairs of key and value, to the resource of a node's later spans. */
  void describe(String node, String... pairs) {
    List<Attribute> attributes = new ArrayList<>();
    for (int i = 0; i < pairs.length; i += 2) {
      attributes.add(Attribute.of(pairs[i], pairs[i + 1]));
    }
    List<String> keys = attributes.stream().map(Attribute::key).toList();
    resources.computeIfAbsent(node, this::newProcess).attributes().stream()
        .filter(each -> !keys.contains(each.key()))
        .forEach(attributes::add);
    resources.put(node, new Resource(attributes));
  }

  /** A node reports its link to each of these peers as down. */
  void losesLinks(String node, double at, String... peers) {
    for (String peer : peers) {
      span(node, "mesh.link_change", at)
          .with("mesh.peer.id", peer)
          .with("mesh.link.state", "down")
          .add();
    }
  }

  /** Later spans of this node come from another process. */
  void restart(String node) {
    resources.remove(node);
  }

  /** From now on the node keeps traces by a threshold: {@code c} keeps a quarter. */
  void sample(String node, String threshold) {
    traceStates.put(node, "ot=th:" + threshold);
  }

  /** Every node works and gossips with a random peer, about three times a second. */
  void gossip(List<String> nodes, double from, double to) {
    for (double time = from; time < to; time += 0.3) {
      for (String node : nodes) {
        double at = time + 0.2 * random.nextDouble();
        Span sent = span(node, "crdt.broadcast", at).as(SpanKind.PRODUCER).add();
        span(nodes.get(random.nextInt(nodes.size())), "crdt.merge", at + 0.005)
            .as(SpanKind.CONSUMER)
            .below(sent)
            .add();
      }
    }
  }

  static long nanos(double seconds) {
    return START + (long) (seconds * 1e9);
  }

  static double seconds(long nanos) {
    return (nanos - START) / 1e9;
  }

  List<Span> spans() {
    return spans;
  }

  Replay replay(DiagnosisSettings settings) {
    Replay replay = new Replay(settings);
    spans.forEach(replay::add);
    return replay;
  }

  /** Runs a diagnosis at which each span arrives at the given second. */
  Diagnosis deliver(ToDoubleFunction<Span> arrival) {
    return deliver(arrival, changed -> {});
  }

  Diagnosis deliver(ToDoubleFunction<Span> arrival, Consumer<Finding> changes) {
    return deliver(arrival, changes, second -> DiagnosisSettings.DEFAULTS);
  }

  /** The findings of a backend whose settings are reloaded in this second. */
  List<Finding> findingsWithReload(String before, int second, String after) {
    DiagnosisSettings first = settings(before);
    DiagnosisSettings next = settings(after);
    return deliver(
            span -> seconds(span.endEpochNanos()), changed -> {}, at -> at < second ? first : next)
        .findings();
  }

  private Diagnosis deliver(
      ToDoubleFunction<Span> arrival,
      Consumer<Finding> changes,
      IntFunction<DiagnosisSettings> settingsAt) {
    AtomicInteger second = new AtomicInteger();
    Diagnosis diagnosis =
        new Diagnosis(FindingKinds.ofBuild(), () -> settingsAt.apply(second.get()));
    TreeMap<Integer, List<Span>> byStep =
        spans.stream()
            .collect(
                Collectors.groupingBy(
                    span -> (int) Math.ceil(2 * arrival.applyAsDouble(span)),
                    TreeMap::new,
                    Collectors.toList()));
    for (int step = byStep.firstKey(); step <= byStep.lastKey(); step++) {
      second.set(step / 2);
      diagnosis.observe(byStep.getOrDefault(step, List.of()), nanos(step / 2.0));
      diagnosis.evaluate(nanos(step / 2.0)).forEach(changes);
    }
    return diagnosis;
  }

  static DiagnosisSettings settings(String text) {
    return new SettingsParser(FindingKinds.ofBuild()).parse(text);
  }

  List<Finding> findings() {
    return findings(DiagnosisSettings.DEFAULTS);
  }

  List<Finding> findings(DiagnosisSettings settings) {
    Replay replay = replay(settings);
    List<Finding> findings = replay.run();
    assertThat(replay.coverage().rules()).allMatch(rule -> rule.failures() == 0);
    return findings;
  }

  /** The findings of a backend that restarts at this time. */
  List<Finding> findingsWithRestartAt(double time) {
    Replay before = new Replay(DiagnosisSettings.DEFAULTS);
    Replay after = new Replay(DiagnosisSettings.DEFAULTS);
    spans.forEach(span -> (span.endEpochNanos() < nanos(time) ? before : after).add(span));
    List<Finding> stored = before.run();
    return after.runAfter(stored, Optional.of(new ObjectMapper().valueToTree(before.baselines())));
  }

  /** For example {@code kill oslo}. */
  static List<String> names(List<Finding> findings) {
    return findings.stream()
        .map(each -> each.report().kind() + " " + String.join(",", each.report().subjectTexts()))
        .toList();
  }
}
