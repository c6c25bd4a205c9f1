package io.meshspan.diagnosis.topology;

import static io.meshspan.model.names.AttributeNames.RAFT_GROUP_ID;
import static io.meshspan.model.names.AttributeNames.RAFT_PROTOCOL;

import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.systems.TracedSystem.Consensus;
import io.meshspan.store.model.Span;

/** Reads which consensus group and protocol a span belongs to. */
public final class RaftStatuses {
  private static final int MAX_ID_LENGTH = 200;

  private RaftStatuses() {}

  /** Whether a span belongs to a group that is evaluated by its statuses alone. */
  public static boolean reportsStatus(Span span) {
    return !Attributes.text(span, RAFT_PROTOCOL).isEmpty();
  }

  /** Returns "" if the span has no group ID. */
  public static String groupOf(Span span) {
    return Texts.shortened(Attributes.text(span, RAFT_GROUP_ID), MAX_ID_LENGTH);
  }

  public static Consensus protocolOf(Span span) {
    return Consensus.of(Attributes.text(span, RAFT_PROTOCOL));
  }
}
