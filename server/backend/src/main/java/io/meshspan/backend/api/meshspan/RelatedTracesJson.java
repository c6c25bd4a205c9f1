package io.meshspan.backend.api.meshspan;

import static io.meshspan.backend.api.meshspan.ProtocolJson.writeNanos;
import static io.meshspan.backend.api.meshspan.ProtocolJson.writeTexts;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.analysis.CommitCandidate;
import io.meshspan.query.analysis.PartitionCommit;
import io.meshspan.query.analysis.Pause;
import io.meshspan.query.analysis.SendReplications;
import io.meshspan.query.analysis.TracePauses;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes what other traces say about a trace, as fields of the current object. */
final class RelatedTracesJson {
  private RelatedTracesJson() {}

  static void writePauses(List<TracePauses.Found> pauses, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("pauses");
    for (TracePauses.Found found : pauses) {
      Pause pause = found.pause();
      json.writeStartObject();
      json.writeStringField("traceId", pause.traceId().hex());
      json.writeStringField("node", found.node());
      writeNanos("startUnixNano", pause.start(), json);
      writeNanos("durationNano", pause.duration(), json);
      writeNanos("stoodStillNano", pause.stoodStill(), json);
      writeIfKnown("gcNano", pause.gcTime(), json);
      writeIfKnown("throttledNano", pause.throttledTime(), json);
      writeIfKnown("collector", pause.collector(), json);
      writeIfKnown("gcCause", pause.gcCause(), json);
      writeNanos("criticalNano", found.criticalNanos(), json);
      writeTexts("spanIds", AnalysisJson.idsOf(found.spans()), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void writeSends(List<SendReplications.Found> sends, JsonGenerator json)
      throws IOException {
    json.writeArrayFieldStart("sends");
    for (SendReplications.Found found : sends) {
      CommitCandidate candidate = found.candidate();
      json.writeStartObject();
      json.writeStringField("spanId", candidate.send().span().spanId().hex());
      json.writeStringField("match", candidate.match().name().toLowerCase(Locale.ROOT));
      writeNanos("gapNano", candidate.gap(), json);
      writeIfKnown("beforeAppendNano", candidate.waitBeforeAppend(), json);
      writeTexts("otherMeshes", found.otherMeshes().stream().map(MeshId::name).toList(), json);
      writeCommit(candidate.commit(), found.waits(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeCommit(
      PartitionCommit commit, SendReplications.Waits waits, JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("commit");
    json.writeStringField("traceId", commit.traceId().hex());
    json.writeStringField("mesh", commit.mesh().name());
    json.writeStringField("partition", commit.topic() + "-" + commit.partition());
    json.writeStringField("leader", waits.leader());
    writeNanos("durationNano", commit.duration(), json);
    writeNanos("appendNano", waits.appendNanos(), json);
    writeIfKnown("follower", waits.follower(), json);
    writeIfKnown("fetchNano", waits.follower().map(any -> waits.fetchNanos()), json);
    writeIfKnown("trigger", commit.trigger(), json);
    writeIfKnown("outcome", commit.outcome(), json);
    json.writeEndObject();
  }

  private static void writeIfKnown(String name, Optional<?> value, JsonGenerator json)
      throws IOException {
    if (value.isPresent()) {
      json.writeStringField(name, value.get().toString());
    }
  }
}
