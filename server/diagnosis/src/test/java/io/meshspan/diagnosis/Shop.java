package io.meshspan.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A simulated shop of plain OpenTelemetry spans. {@code web} calls {@code stock} and {@code
 * payments}, which share a database; it also asks an outside server, and sends orders to {@code
 * mailer} through Kafka. Each service has two replicas. Times are seconds.
 */
final class Shop {
  static final String ORDER = "POST /orders";
  static final String ITEMS = "GET /items";
  static final String DATABASE = "PostgreSQL orders";
  static final String QUEUE = "Kafka orders";
  static final String MAPS = "maps.example";
  static final List<String> TENANTS =
      List.of("acme", "globex", "initech", "umbrella", "hooli", "wonka");

  private static final double TIMEOUT = 2;

  final Scene scene = new Scene();
  private final List<Fault> faults = new ArrayList<>();

  /** A request at one replica of the entry point. */
  record Visit(double at, String route, String tenant, int replica) {}

  /** A place is a service, a dependency, or a way such as {@code web>stock}. */
  private record Fault(
      String place,
      Predicate<Visit> when,
      double delay,
      Optional<Consumer<Scene.Draft>> error,
      boolean isDown) {}

  /** A span, before its times are fixed. */
  private static final class Part {
    final String node;
    final String name;
    final SpanKind kind;
    final List<Part> children = new ArrayList<>();
    Consumer<Scene.Draft> details = draft -> {};
    double own;
    boolean hasFailed;

    Part(String node, String name, SpanKind kind, double own) {
      this.node = node;
      this.name = name;
      this.kind = kind;
      this.own = own;
    }

    Part with(Consumer<Scene.Draft> more) {
      details = details.andThen(more);
      return this;
    }

    void fail(Consumer<Scene.Draft> how) {
      hasFailed = true;
      with(how);
    }

    double length() {
      return own + children.stream().mapToDouble(Part::length).sum();
    }
  }

  static Predicate<Visit> between(double from, double to) {
    return visit -> visit.at() >= from && visit.at() < to;
  }

  void slow(String place, double delay, Predicate<Visit> when) {
    faults.add(new Fault(place, when, delay, Optional.empty(), false));
  }

  void fail(String place, Consumer<Scene.Draft> error, Predicate<Visit> when) {
    faults.add(new Fault(place, when, 0, Optional.of(error), false));
  }

  /** Calls to this place time out, and it sends no spans. */
  void stop(String place, Predicate<Visit> when) {
    faults.add(new Fault(place, when, 0, Optional.empty(), true));
  }

  /** Sends requests at random times, so many a second. */
  void run(double from, double to, double rate) {
    Random random = scene.random;
    for (double at = from; at < to; at -= Math.log(1 - random.nextDouble()) / rate) {
      visit(
          new Visit(
              at,
              random.nextBoolean() ? ORDER : ITEMS,
              TENANTS.get(random.nextInt(TENANTS.size())),
              random.nextInt(2)));
    }
  }

  void visit(Visit visit) {
    List<Function<String, Part>> calls = new ArrayList<>();
    calls.add(from -> call(visit, from, "stock", "GET /stock", "UPDATE stock"));
    if (visit.route().equals(ORDER)) {
      calls.add(from -> call(visit, from, "payments", "POST /charges", "INSERT charges"));
      calls.add(
          from ->
              dependency(visit, from, MAPS, "GET", 0.02)
                  .with(draft -> draft.with("server.address", MAPS)));
      calls.add(from -> dependency(visit, from, "broker", "send orders", 0.001));
    }
    add(
        visit,
        serve(visit, "web", visit.route(), calls)
            .with(draft -> draft.with("tenant.id", visit.tenant())),
        Optional.empty(),
        visit.at());
  }

  private Part serve(
      Visit visit, String service, String route, List<Function<String, Part>> calls) {
    String node =
        service
            + " "
            + service.charAt(0)
            + (service.equals("web") ? visit.replica() : scene.random.nextInt(2));
    Part server = new Part(node, route, SpanKind.SERVER, time(visit, service, 0.01));
    at(visit, service).flatMap(each -> each.error().stream()).findFirst().ifPresent(server::fail);
    for (int i = 0; i < calls.size() && !server.hasFailed; i++) {
      Part call = calls.get(i).apply(node);
      server.children.add(call);
      if (call.hasFailed) {
        server.fail(draft -> draft.failing("").with("http.response.status_code", 500));
      }
    }
    return server;
  }

  private Part call(Visit visit, String from, String service, String route, String statement) {
    String way = from.split(" ", -1)[0] + ">" + service;
    Part client =
        new Part(from, "GET", SpanKind.CLIENT, time(visit, way, 0.002))
            .with(draft -> draft.with("server.address", service + ".internal"));
    if (!timesOut(visit, service, client)) {
      Part server =
          serve(
              visit,
              service,
              route,
              List.of(
                  node ->
                      dependency(visit, node, DATABASE, statement, 0.003)
                          .with(
                              draft ->
                                  draft
                                      .with("db.system.name", "postgresql")
                                      .with("db.namespace", "orders"))));
      client.children.add(server);
      if (server.hasFailed) {
        client.fail(draft -> draft.failing("").with("http.response.status_code", 500));
      }
    }
    return client;
  }

  private Part dependency(Visit visit, String from, String place, String name, double usual) {
    SpanKind kind = place.equals("broker") ? SpanKind.PRODUCER : SpanKind.CLIENT;
    String way = from.split(" ", -1)[0] + ">" + place;
    Part client = new Part(from, name, kind, time(visit, place, usual) + time(visit, way, 0));
    if (!timesOut(visit, place, client)) {
      Stream.concat(at(visit, place), at(visit, way))
          .flatMap(each -> each.error().stream())
          .findFirst()
          .ifPresent(client::fail);
    }
    return client;
  }

  private boolean timesOut(Visit visit, String place, Part client) {
    if (at(visit, place).anyMatch(Fault::isDown)) {
      client.own = TIMEOUT;
      client.fail(draft -> draft.throwing("java.net.SocketTimeoutException", "Read timed out"));
    }
    return client.hasFailed;
  }

  private double time(Visit visit, String place, double usual) {
    return usual * Math.exp(0.5 * scene.random.nextGaussian())
        + at(visit, place).mapToDouble(Fault::delay).sum();
  }

  private Stream<Fault> at(Visit visit, String place) {
    return faults.stream().filter(each -> each.place().equals(place) && each.when().test(visit));
  }

  private void add(Visit visit, Part part, Optional<Span> parent, double start) {
    Scene.Draft draft =
        scene.span(part.node, part.name, start).as(part.kind).lasting(part.length());
    parent.ifPresent(draft::below);
    part.details.accept(draft);
    if (part.kind == SpanKind.PRODUCER) {
      draft.with("messaging.system", "kafka").with("messaging.destination.name", "orders");
    }
    Span span = draft.add();
    double next = start + part.own / 2;
    for (Part child : part.children) {
      add(visit, child, Optional.of(span), next);
      next += child.length();
    }
    if (part.kind == SpanKind.PRODUCER) {
      scene
          .span("mailer", "process orders", start + part.own + time(visit, QUEUE, 0.08))
          .as(SpanKind.CONSUMER)
          .below(span)
          .lasting(time(visit, "mailer", 0.01))
          .add();
    }
  }

  /** The findings that lead their incidents. */
  static List<Finding> causes(List<Finding> findings) {
    return findings.stream().filter(each -> each.cause().isEmpty()).toList();
  }

  static List<String> notes(Finding finding, Note.Type type) {
    return finding.report().notes().stream()
        .filter(each -> each.type() == type)
        .map(Note::sentence)
        .toList();
  }
}
