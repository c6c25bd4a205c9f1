package io.meshspan.backend.api.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.access.Authorizer;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JsonParameter;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.log.text.DurationText;
import io.meshspan.query.NotFoundException;
import io.meshspan.store.node.MeshId;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes with which an operator silences and accepts findings, and forgets members. */
final class ControlApi {
  private static final List<String> SILENCE_FIELDS =
      List.of("kind", "subject", "mesh", "until", "for", "comment");
  private static final List<String> FORGET_FIELDS = List.of("node", "mesh");
  private static final List<String> ACCEPT_FIELDS = List.of("incident", "by", "defaultBy");

  private final FindingSource diagnosis;
  private final Silences silences;
  private final Supplier<FindingKinds> kinds;
  private final Clock clock;

  ControlApi(
      FindingSource diagnosis, Silences silences, Supplier<FindingKinds> kinds, Clock clock) {
    this.diagnosis = diagnosis;
    this.silences = silences;
    this.kinds = kinds;
    this.clock = clock;
  }

  void mount(ServerBuilder server) {
    Endpoint list = Endpoint.get(PlainText::of, request -> FindingsApi.body(silences.toJson()));
    Endpoint add = Endpoint.post(PlainText::of, this::addSilence);
    server
        .service(
            "/api/meshspan/silences",
            (context, request) ->
                switch (request.method()) {
                  case GET, HEAD -> list.serve(context, request);
                  case POST -> add.serve(context, request);
                  default -> PlainText.methodNotAllowed("GET, HEAD, POST", "Method Not Allowed");
                })
        .service("/api/meshspan/silences/{id}", Endpoint.delete(PlainText::of, this::removeSilence))
        .service("/api/meshspan/accept", Endpoint.post(PlainText::of, this::accept))
        .service("/api/meshspan/forget", Endpoint.post(PlainText::of, this::forget));
  }

  private ResponseBody addSilence(ApiRequest request) {
    Map<String, String> fields = fields(request, SILENCE_FIELDS);
    String kind = fields.get("kind");
    if (!kind.isEmpty() && !kinds.get().byName().containsKey(kind)) {
      throw new InvalidParameterException(
          "there is no kind \""
              + kind
              + "\"; the kinds are "
              + String.join(", ", new TreeSet<>(kinds.get().byName().keySet())));
    }
    String mesh = fields.get("mesh").isEmpty() ? "" : knownMesh(fields.get("mesh")).name();
    if (fields.get("subject").isEmpty()
        && FindingsApi.summaryOf(diagnosis).selectsMoreThan(fields.get("mesh"))) {
      throw new InvalidParameterException(
          "a silence cannot tell %s from the rest of %s; add a subject, or name %2$s to silence all of it"
              .formatted(fields.get("mesh"), mesh));
    }
    String user = Authorizer.userOf(request.context()).orElse("");
    Instant until = end(fields.get("until"), fields.get("for"));
    try {
      FindingMatcher matcher = new FindingMatcher(kind, fields.get("subject"), mesh);
      ObjectNode json = StoredJson.write(silences.add(matcher, until, fields.get("comment"), user));
      // Not refused, since its node may start later.
      if (!matcher.subject().isEmpty() && !isKnown(matcher.subject(), mesh)) {
        json.put(
            "warning",
            "No node, service or finding matches \""
                + matcher.subject()
                + "\" now. Check the name.");
      }
      return FindingsApi.body(json);
    } catch (IllegalArgumentException e) {
      throw new InvalidParameterException(e.getMessage());
    }
  }

  /** Whether a subject, or else both ends of a link, match something that is watched. */
  private boolean isKnown(String subject, String mesh) {
    List<FindingKey> keys = new ArrayList<>();
    diagnosis.findings().forEach(each -> keys.add(each.report().findingKey()));
    for (Vitals each : diagnosis.vitals().all()) {
      Stream.concat(each.services().stream(), each.nodes().stream())
          .forEach(it -> keys.add(FindingKey.of(each.mesh(), "", new Subject.OfNode(it, false))));
    }
    Predicate<String> isMatched =
        name -> !name.isEmpty() && keys.stream().anyMatch(new FindingMatcher("", name, mesh)::test);
    return isMatched.test(subject) || Stream.of(subject.split("--", 2)).allMatch(isMatched);
  }

  private Instant end(String until, String duration) {
    if (until.isEmpty() == duration.isEmpty()) {
      throw new InvalidParameterException(
          "specify either \"for\", such as 2h, or \"until\", such as 2030-01-31T08:00:00Z");
    }
    if (until.isEmpty()) {
      return DurationText.parse(duration)
          .map(clock.instant().truncatedTo(ChronoUnit.MILLIS)::plus)
          .orElseThrow(
              () ->
                  new InvalidParameterException(
                      "for: \"" + duration + "\" is not a duration such as 30m, 2h or 7d"));
    }
    try {
      return OffsetDateTime.parse(until).toInstant();
    } catch (DateTimeParseException e) {
      throw new InvalidParameterException(
          "until: \"" + until + "\" is not a time with a zone, such as 2030-01-31T08:00:00Z");
    }
  }

  private ResponseBody removeSilence(ApiRequest request) {
    String id = request.path("id");
    return FindingsApi.body(
        StoredJson.write(
            silences
                .remove(id)
                .orElseThrow(
                    () ->
                        new NotFoundException(
                            "there is no silence " + id + "; it may have ended"))));
  }

  private ResponseBody accept(ApiRequest request) {
    Map<String, String> fields = fields(request, ACCEPT_FIELDS);
    if (!fields.get("incident").matches("\\d{1,18}")) {
      throw new InvalidParameterException("specify the incident by its number, such as 7");
    }
    String by = operator(fields, Authorizer.userOf(request.context()));
    Incident incident =
        ChangeReports.find(
            Long.parseLong(fields.get("incident")), diagnosis.findingsAndWithdrawn());
    List<Finding> accepted = incident.acceptable();
    if (accepted.isEmpty()) {
      throw new InvalidParameterException(
          "incident %d cannot be accepted: %s"
              .formatted(
                  incident.id(),
                  incident.until().isPresent()
                      ? "it is already closed (" + incident.state().label() + ")"
                      : "it has no baseline, and its rule still sees the fault; silence it, or forget a node that was removed"));
    }
    diagnosis.accept(accepted, by);
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("incident", incident.id()).put("acceptedBy", by);
    json.set("accepted", FindingJson.write(accepted));
    json.set(
        "stillOpen",
        FindingJson.write(
            incident.findings().stream()
                .filter(it -> it.isOpen() && !it.isAcceptable() && !it.report().isHint())
                .toList()));
    return FindingsApi.body(json);
  }

  /** A user who has signed in may act for somebody else, but is always named. */
  private static String operator(Map<String, String> fields, Optional<String> user) {
    String by = fields.get("by");
    if (by.isEmpty() && user.isPresent()) {
      return user.get();
    }
    String name = by.isEmpty() ? fields.get("defaultBy") : by;
    if (!name.matches("\\P{Cntrl}{1,100}")) {
      throw new InvalidParameterException(
          "specify who accepts it in \"by\": one line of at most 100 characters");
    }
    return name + user.filter(it -> !it.equals(name)).map(it -> " (via " + it + ")").orElse("");
  }

  private ResponseBody forget(ApiRequest request) {
    Map<String, String> fields = fields(request, FORGET_FIELDS);
    String node = fields.get("node");
    if (node.isEmpty()) {
      throw new InvalidParameterException("specify the node to forget, such as node-3");
    }
    List<MeshId> meshes =
        fields.get("mesh").isEmpty()
            ? FindingsApi.summaryOf(diagnosis).meshes()
            : List.of(knownMesh(fields.get("mesh")));
    List<Member> members = meshes.stream().flatMap(mesh -> find(mesh, node).stream()).toList();
    if (members.size() > 1) {
      throw new InvalidParameterException(
          node
              + " is in several clusters; specify one of "
              + String.join(", ", members.stream().map(each -> each.mesh().name()).toList()));
    }
    if (members.isEmpty() && node.equals(Subject.Whole.MESH.text())) {
      throw new NotFoundException(
          "the diagnosis knows no node to forget, since the cluster is not silent; name one");
    }
    if (members.isEmpty() || !diagnosis.forget(members.get(0).mesh(), members.get(0).node())) {
      throw new NotFoundException(
          "the diagnosis knows no node \"" + node + "\"; write its name as its finding does");
    }
    return FindingsApi.body(StoredJson.write(members.get(0)));
  }

  private record Member(MeshId mesh, String node) {}

  /** Also accepts {@code node-2@eu}, the form that findings use when there are several meshes. */
  private List<Member> find(MeshId mesh, String node) {
    String name = mesh.local(node);
    return diagnosis.knows(mesh, name) ? List.of(new Member(mesh, name)) : List.of();
  }

  private MeshId knownMesh(String name) {
    SummaryJson known = FindingsApi.summaryOf(diagnosis);
    MeshId mesh = new MeshId(known.meshOf(name));
    if (!known.meshes().contains(mesh)) {
      throw new InvalidParameterException(known.unknownMesh(name));
    }
    return mesh;
  }

  /**
   * Returns the body's fields; "" if missing. Rejects unknown ones, since a typo would widen a
   * silence.
   */
  private static Map<String, String> fields(ApiRequest request, List<String> names) {
    String known = String.join(", ", names);
    JsonNode json =
        JsonParameter.object(
            request.body().toStringUtf8(),
            cause ->
                new InvalidParameterException(
                    "the body is invalid: " + cause + "; send a JSON object with " + known));
    Map<String, String> fields = new HashMap<>();
    names.forEach(name -> fields.put(name, ""));
    json.forEachEntry(
        (name, value) -> {
          if (!names.contains(name)) {
            throw new InvalidParameterException(
                "there is no field \"" + name + "\"; the fields are " + known);
          }
          if (!value.isTextual() && !value.isNull() && !name.equals("incident")) {
            throw new InvalidParameterException(name + " must be a string");
          }
          fields.put(name, value.asText("").strip());
        });
    return fields;
  }
}
