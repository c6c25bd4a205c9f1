package io.meshspan.backend.api.meshspan;

import static io.meshspan.backend.api.meshspan.ProtocolJson.writeNanos;
import static io.meshspan.backend.api.meshspan.ProtocolJson.writeTexts;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.query.ring.RingMember;
import io.meshspan.query.ring.RingProblem;
import io.meshspan.query.ring.RingSnapshot;
import io.meshspan.query.ring.Rings;
import io.meshspan.store.TimeRange;
import java.io.IOException;

/** Writes the answer of the route {@code rings}; see docs/reference/api.md. */
final class RingsJson extends JsonFields {
  private RingsJson(JsonGenerator json) {
    super(json);
  }

  static void write(Rings found, TimeRange range, JsonGenerator json) throws IOException {
    json.writeStartObject();
    writeNanos("startUnixNano", found.steps().start(), json);
    writeNanos("stepNano", found.steps().nanos(), json);
    if (found.readFrom() > range.startEpochNanos()) {
      writeNanos("readFromUnixNano", found.readFrom(), json);
    }
    RingsJson writer = new RingsJson(json);
    writer.list("rings", found.rings(), writer::ring);
    json.writeBooleanField("partial", found.isPartial());
    json.writeEndObject();
  }

  private void ring(RingSnapshot ring) throws IOException {
    json.writeStringField("mesh", ring.mesh().name());
    writeNanos("lastReportUnixNano", ring.lastReport(), json);
    json.writeStringField("summary", ring.summary());
    list("nodes", ring.nodes(), this::node);
    list("problems", ring.problems(), this::problem);
    list("history", ring.history(), this::moment);
    list("relations", ring.relations(), this::relation);
  }

  private void node(RingMember node) throws IOException {
    json.writeStringField("id", node.id());
    json.writeStringField("state", node.state());
    object("report", node.report(), this::report);
  }

  private void report(RingMember.Report report) throws IOException {
    RingStatus status = report.status();
    writeNanos("atUnixNano", report.at(), json);
    json.writeStringField("traceId", report.trace().hex());
    text("datacenter", status.datacenter());
    text("rack", status.rack());
    text("address", status.address());
    text("schemaVersion", status.schemaVersion());
    nanos("usualWaitNano", status.usualWait());
    nanos("syncNano", status.syncTime());
    count("failedRequests", status.failedRequests());
    count("droppedWrites", status.droppedWrites());
    count("blockedWrites", status.blockedWrites());
  }

  private void problem(RingProblem problem) throws IOException {
    json.writeStringField("kind", problem.kind().id());
    json.writeStringField("sentence", problem.sentence());
    writeTexts("subjects", problem.subjects(), json);
    writeTexts("observers", problem.observers(), json);
    json.writeBooleanField("secondary", problem.isSecondary());
    json.writeStringField("traceId", problem.trace().hex());
  }

  private void moment(RingSnapshot.Moment moment) throws IOException {
    json.writeNumberField("step", moment.step());
    writeNanos("atUnixNano", moment.at(), json);
    json.writeStringField("kind", moment.kind().id());
    json.writeStringField("sentence", moment.sentence());
  }

  private void relation(RingSnapshot.Relation relation) throws IOException {
    json.writeStringField("observer", relation.observer());
    json.writeStringField("peer", relation.peer());
    json.writeStringField("opinion", relation.opinionId());
    count("timeouts", relation.timeouts());
    count("createdHints", relation.createdHints());
    if (relation.status().isPresent()) {
      PeerStatus status = relation.status().get();
      nanos("waitNano", status.longestWait());
      count("pendingRequests", status.pendingRequests());
      nanos("hintAgeNano", status.hintAge());
      nanos("hintWindowNano", status.hintWindow());
      nanos("clockLeadNano", status.clockLead());
    }
  }

  private void nanos(String name, long value) throws IOException {
    if (value != SpanFields.ABSENT) {
      writeNanos(name, value, json);
    }
  }

  private void count(String name, long value) throws IOException {
    if (value != SpanFields.ABSENT) {
      json.writeNumberField(name, value);
    }
  }
}
