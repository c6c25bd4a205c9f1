package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.backend.api.findings.TraceIncident;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.CriticalPath;
import io.meshspan.query.analysis.Followers;
import io.meshspan.query.analysis.RootError;
import io.meshspan.query.analysis.SelfTime;
import io.meshspan.query.analysis.SendReplications;
import io.meshspan.query.analysis.TraceLinks;
import io.meshspan.query.analysis.TracePauses;
import io.meshspan.query.analysis.UnfinishedSpans;
import io.meshspan.query.names.ProcessName;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.runtime.TraceStall;
import io.meshspan.query.search.ServiceCount;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.search.TraceSummary;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.ServiceInstance;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes a trace with the targets of its links, and the links that point to its spans. */
final class MeshspanTraceJson {
  private final Trace trace;
  private final QueryService queries;
  private final NodeNames names;
  private final TraceLinks links;
  private final LinkResolver targets;
  private final CriticalPath path;
  private final List<TracePauses.Found> pauses;
  private final List<TraceStall> stalls;
  private final List<TraceIncident> incidents;
  private final List<SendReplications.Found> sends;
  private final Map<SpanId, List<IncomingLink>> incoming = new HashMap<>();
  private final boolean isCompact;
  private final Map<Resource, Integer> resources = new LinkedHashMap<>();
  private final IdentityHashMap<Resource, Sender> senders = new IdentityHashMap<>();
  private final Map<Source, Integer> sources = new LinkedHashMap<>();

  /** Spans whose called side is in the trace. */
  private final Set<SpanId> answered = new HashSet<>();

  private record Sender(int resource, ServiceInstance instance) {}

  /** A section of the critical path, from the start of its span. */
  record Wait(SpanId spanId, Optional<String> follower, long offsetNanos, long durationNanos) {
    static Wait of(CriticalPath.Section section) {
      Span span = section.span();
      long offset = section.start() - span.startEpochNanos();
      return new Wait(
          span.spanId(), Followers.awaitedIn(span), offset, section.end() - section.start());
    }
  }

  /** The fields that many spans share. */
  private record Source(
      String name,
      SpanKind kind,
      String nodeId,
      String node,
      String family,
      Scope scope,
      Sender sender) {}

  /**
   * @param isCompact whether spans refer to shared fields by index, and omit what is empty
   */
  MeshspanTraceJson(Trace trace, QueryService queries, List<Finding> findings, boolean isCompact)
      throws IOException {
    this.isCompact = isCompact;
    this.trace = UnfinishedSpans.resolve(SharedSpanIds.separate(trace));
    this.queries = queries;
    this.names = NodeNames.of(queries, trace.spans());
    this.links = TraceLinks.of(trace, queries);
    this.targets = new LinkResolver(trace, links, queries);
    this.path = CriticalPath.of(this.trace);
    this.pauses = TracePauses.of(this.trace, path, names, queries);
    this.stalls = TraceStall.during(this.trace, names, queries);
    this.sends = SendReplications.of(this.trace, queries);
    this.incidents = TraceIncident.during(this.trace, names, sends, findings);
    for (Span span : this.trace.spans()) {
      if (span.kind() == SpanKind.SERVER || span.kind() == SpanKind.CONSUMER) {
        span.parent().ifPresent(answered::add);
      }
    }
    for (IncomingLink link : links.incoming()) {
      incoming.computeIfAbsent(link.target(), any -> new ArrayList<>()).add(link);
    }
  }

  void write(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("traceId", trace.id().hex());
    Span first = TraceSummary.first(trace);
    json.writeStringField("firstSpanId", first.spanId().hex());
    json.writeStringField("firstName", queries.operationNames().titleOf(first));
    json.writeArrayFieldStart("spans");
    for (Span span : trace.spans()) {
      writeSpan(span, json);
    }
    json.writeEndArray();
    if (isCompact) {
      json.writeArrayFieldStart("sources");
      for (Source source : sources.keySet()) {
        json.writeStartObject();
        writeSource(source, json);
        json.writeEndObject();
      }
      json.writeEndArray();
    }
    json.writeArrayFieldStart("resources");
    for (Resource resource : resources.keySet()) {
      json.writeStartObject();
      ValueJson.writeAttributes(resource.attributes(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
    ViewJson.writeField("criticalPath", path.sections().stream().map(Wait::of).toList(), json);
    ViewJson.writeField("beyondQuorum", path.beyondQuorum(), json);
    ViewJson.writeField("outOfSync", path.outOfSync(), json);
    ViewJson.writeField("pauses", pauses, json);
    ViewJson.writeField("stalls", stalls, json);
    ViewJson.writeField("incidents", incidents, json);
    ViewJson.writeField("selfTimes", SelfTime.explainedIn(trace), json);
    ViewJson.writeField(
        "unfinished", trace.spans().stream().filter(UnfinishedSpans::isPlaceholder).toList(), json);
    ViewJson.writeField("rootError", RootError.of(trace), json);
    ViewJson.writeField("sends", sends, json);
    ViewJson.writeField("services", ServiceCount.of(trace, SpanOutcome::hasError), json);
    json.writeEndObject();
  }

  private void writeSpan(Span span, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("spanId", span.spanId().hex());
    if (span.parent().isPresent()) {
      json.writeStringField("parentSpanId", span.parent().get().hex());
    }
    Source source = sourceOf(span);
    if (isCompact) {
      json.writeNumberField("source", sources.computeIfAbsent(source, any -> sources.size()));
    } else {
      writeSource(source, json);
    }
    Optional<ProcessName> called =
        answered.contains(span.spanId()) ? Optional.empty() : names.calledBy(span, queries);
    if (called.isPresent()) {
      ViewJson.writeField("called", called.get(), json);
    }
    writeText("follower", Followers.awaitedIn(span).orElse(""), json);
    json.writeStringField("startUnixNano", Long.toString(span.startEpochNanos()));
    json.writeStringField("durationNano", Long.toString(span.durationNanos()));
    boolean isFailedByCode = !span.failed() && SpanOutcome.isFailure(span);
    if (!isCompact
        || isFailedByCode
        || span.status().code() != Status.Code.UNSET
        || !span.status().message().isEmpty()) {
      json.writeObjectFieldStart("status");
      json.writeStringField("code", span.status().code().name());
      writeText("message", span.status().message(), json);
      if (isFailedByCode) {
        json.writeBooleanField("failedByCode", true);
      }
      json.writeEndObject();
    }
    writeText("traceState", span.traceState(), json);
    if (isWritten(span.attributes())) {
      ValueJson.writeAttributes(span.attributes(), json);
    }
    writeDropped("droppedAttributes", span.dropped().attributes(), json);
    if (isWritten(span.events())) {
      writeEvents(span, json);
    }
    writeDropped("droppedEvents", span.dropped().events(), json);
    List<Link> outgoing = links.from(span);
    if (isWritten(outgoing)) {
      writeLinks(outgoing, json);
    }
    writeDropped("droppedLinks", span.dropped().links(), json);
    if (!isCompact || incoming.containsKey(span.spanId())) {
      writeIncoming(span, json);
    }
    json.writeEndObject();
  }

  private boolean isWritten(List<?> list) {
    return !isCompact || !list.isEmpty();
  }

  private Source sourceOf(Span span) {
    Sender sender =
        senders.computeIfAbsent(
            span.resource(),
            each ->
                new Sender(
                    resources.computeIfAbsent(each, any -> resources.size()),
                    ServiceInstance.of(each)));
    String nodeId = NodeDirectory.nodeIdOf(span);
    return new Source(
        span.name(),
        span.kind(),
        nodeId.isEmpty() ? sender.instance().node() : nodeId,
        names.apply(span),
        queries.classifier().of(span),
        span.scope(),
        sender);
  }

  private static void writeSource(Source source, JsonGenerator json) throws IOException {
    json.writeStringField("name", source.name());
    if (source.kind() != SpanKind.UNSPECIFIED) {
      json.writeStringField("kind", source.kind().name());
    }
    json.writeStringField("service", source.sender().instance().service());
    json.writeStringField("node", source.node());
    writeText("nodeId", source.nodeId(), json);
    writeText("instance", source.sender().instance().label(), json);
    json.writeStringField("family", source.family());
    writeScope(source.scope(), json);
    json.writeNumberField("resource", source.sender().resource());
  }

  private static void writeEvents(Span span, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("events");
    for (Event event : span.events()) {
      json.writeStartObject();
      json.writeStringField("name", event.name());
      json.writeStringField("timeUnixNano", Long.toString(event.epochNanos()));
      ValueJson.writeAttributes(event.attributes(), json);
      writeDropped("droppedAttributes", event.droppedAttributes(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeLinks(List<Link> outgoing, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("links");
    for (Link link : outgoing) {
      json.writeStartObject();
      json.writeStringField("traceId", link.traceId().hex());
      json.writeStringField("spanId", link.spanId().hex());
      Optional<LinkResolver.Target> target = targets.resolve(link);
      if (target.isPresent()) {
        json.writeStringField("name", target.get().name());
        json.writeStringField("service", target.get().service());
      }
      writeText("traceState", link.traceState(), json);
      ValueJson.writeAttributes(link.attributes(), json);
      writeDropped("droppedAttributes", link.droppedAttributes(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeIncoming(Span span, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("linkedFrom");
    for (IncomingLink link : incoming.getOrDefault(span.spanId(), List.of())) {
      json.writeStartObject();
      json.writeStringField("traceId", link.traceId().hex());
      json.writeStringField("spanId", link.spanId().hex());
      json.writeStringField("name", link.name());
      json.writeStringField("service", link.service());
      writeText("nodeId", link.nodeId(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeScope(Scope scope, JsonGenerator json) throws IOException {
    if (!scope.name().isEmpty()) {
      json.writeObjectFieldStart("scope");
      json.writeStringField("name", scope.name());
      writeText("version", scope.version(), json);
      json.writeEndObject();
    }
  }

  private static void writeText(String field, String text, JsonGenerator json) throws IOException {
    if (!text.isEmpty()) {
      json.writeStringField(field, text);
    }
  }

  // OTLP counts are unsigned.
  private static void writeDropped(String field, int count, JsonGenerator json) throws IOException {
    if (count != 0) {
      json.writeNumberField(field, Integer.toUnsignedLong(count));
    }
  }
}
