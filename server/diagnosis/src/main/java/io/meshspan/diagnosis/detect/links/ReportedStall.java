package io.meshspan.diagnosis.detect.links;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.store.model.Span;

/**
 * A node's latest report of stalled TCP connections to one address.
 *
 * @param at by the node's clock
 * @param arrivedAt by the backend's clock
 */
record ReportedStall(
    Node node,
    String address,
    Sign sign,
    long connections,
    long age,
    long at,
    long arrivedAt,
    SpanRef span) {
  private static final int MAX_ADDRESS = 200;

  /** The first explains the others: a full accept queue drops packets as a network does. */
  enum Sign {
    ACCEPT_QUEUE(Sentence.TCP_ACCEPT_QUEUE),
    ZERO_WINDOW(Sentence.TCP_ZERO_WINDOW),
    UNACKNOWLEDGED(Sentence.TCP_UNACKNOWLEDGED),
    CONNECTING(Sentence.TCP_CONNECTING);

    final Sentence sentence;

    Sign(Sentence sentence) {
      this.sentence = sentence;
    }
  }

  static ReportedStall read(Span span, Node node, long now) {
    SpanFields fields = SpanFields.of(span);
    return new ReportedStall(
        node,
        Texts.shortened(fields.text(AttributeNames.RUNTIME_TCP_ADDRESS), MAX_ADDRESS),
        switch (fields.text(AttributeNames.RUNTIME_TCP_SIGN)) {
          case EnumValues.RUNTIME_TCP_SIGN_ACCEPT_QUEUE -> Sign.ACCEPT_QUEUE;
          case EnumValues.RUNTIME_TCP_SIGN_ZERO_WINDOW -> Sign.ZERO_WINDOW;
          case EnumValues.RUNTIME_TCP_SIGN_UNACKNOWLEDGED -> Sign.UNACKNOWLEDGED;
          default -> Sign.CONNECTING;
        },
        fields.count(AttributeNames.RUNTIME_TCP_CONNECTIONS),
        Times.bounded(Math.max(0, fields.nanos(AttributeNames.RUNTIME_TCP_AGE))),
        Times.bounded(span.endEpochNanos()),
        now,
        SpanRef.of(span, node.name()));
  }

  Criterion toCriterion() {
    double level = sign == Sign.UNACKNOWLEDGED || sign == Sign.CONNECTING ? Symptom.OF_NETWORK : 0;
    String id = Symptom.TCP + address;
    boolean needsRequests = node.service().servedAt() > at - age - MINUTE / 2;
    return new Symptom(
            node.name(), id, node.service().name(), at, Double.NaN, level, true, needsRequests)
        .toCriterion();
  }

  /** For how long it has lasted since a node started, or was last missing. */
  long ageFor(Node other) {
    long steadyAt = Math.max(other.startedAt(), other.isUp() ? other.missingAt() : Times.NEVER);
    return Math.min(age, arrivedAt - steadyAt);
  }
}
