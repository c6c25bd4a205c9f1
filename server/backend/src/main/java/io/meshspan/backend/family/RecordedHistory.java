package io.meshspan.backend.family;

import io.meshspan.diagnosis.ClockOffsets;
import io.meshspan.linearizability.Linearizability;
import io.meshspan.linearizability.SpanHistory;
import io.meshspan.linearizability.Verdict;
import io.meshspan.log.text.Secrets;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SamplingThreshold;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the linearizability of the client calls in recorded spans, for each cluster. */
public final class RecordedHistory {
  /** By their IDs, since files may overlap. */
  private final Map<List<Object>, Span> calls = new LinkedHashMap<>();

  private final Map<Resource, ProcessIdentity> processes = new HashMap<>();

  /** A verdict, and the spans of its operations. */
  public record Result(MeshId mesh, Verdict verdict, List<Span> spans) {}

  /** Ignores other spans than calls. */
  public void add(Span span) {
    if (span.name().equals(SpanHistory.SPAN)) {
      calls.putIfAbsent(List.of(span.traceId(), span.spanId()), span);
    }
  }

  /** Has no result if there are no calls. */
  public Stream<Result> check(ClockOffsets offsets) {
    Map<MeshId, SpanHistory<Span>> histories = new LinkedHashMap<>();
    for (Span span : calls.values()) {
      ProcessIdentity process = processes.computeIfAbsent(span.resource(), ProcessIdentity::of);
      String client =
          Stream.of(textOf(span, ProcessIdentity.NODE_ID), process.nodeId(), process.label())
              .filter(it -> !it.isEmpty())
              .findFirst()
              .orElse(process.service());
      long offset = offsets.of(span.resource());
      histories
          .computeIfAbsent(process.mesh(), any -> new SpanHistory<>())
          .add(
              name -> textOf(span, name),
              span.startEpochNanos(),
              span.endEpochNanos(),
              new SpanHistory.Origin<>(
                  span,
                  client,
                  process,
                  span.resource().text("host.name").orElse("") + (offset == 0 ? "" : offset),
                  SamplingThreshold.of(span.traceState()) > 0));
    }
    return histories.entrySet().stream()
        .map(
            each -> {
              Verdict verdict =
                  each.getValue().check(Linearizability.ofRegisters(), false, Secrets::mask);
              return new Result(
                  each.getKey(),
                  verdict,
                  verdict.operations().stream().map(each.getValue()::spanOf).toList());
            });
  }

  private static String textOf(Span span, String key) {
    AttributeValue value = Attribute.find(span.attributes(), key);
    return value == null ? "" : value.text();
  }
}
