package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Gap;
import io.meshspan.diagnosis.node.Node;
import java.util.ArrayList;
import java.util.List;

/** The latest absence of a node. */
final class Absence {
  static final String SILENT = "silent";
  static final String KILL = "kill";
  static final String PAUSE = "pause";

  final Topic topic;
  final long since;
  final List<SpanRef> evidence = new ArrayList<>();
  String kind = SILENT;
  boolean isReported;
  boolean isWitnessed;

  /** Null while the node is missing. */
  Gap gap;

  /** Whether it began as an absence ended that one operation explained. */
  boolean followsOperation;

  /** Whether one span that lasted through the gap is all that speaks for a freeze. */
  boolean isOneOperation;

  /** Whether the first spans after the gap were looked at. */
  boolean isConcluded;

  /** Whether no later span can change what it was. */
  boolean isFinal;

  Absence(Node node, long since) {
    this.topic = node.topic(SILENT);
    this.since = since;
  }

  Topic as(String newKind) {
    return new Topic(topic.mesh(), newKind, topic.subjects());
  }
}
