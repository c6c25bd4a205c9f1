package io.meshspan.query.analysis;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.Optional;

/** The spans in which a leader waits for one follower. Their time is the follower's. */
public final class Followers {
  private static final String FETCH = "replication.fetch";

  private Followers() {}

  /** The follower's ID; empty for other spans. */
  public static Optional<String> awaitedIn(Span span) {
    if (isFetch(span)) {
      return SpanValues.text(span, "replication.follower.id");
    }
    return isRaftReplication(span) ? SpanValues.text(span, "raft.follower.id") : Optional.empty();
  }

  static boolean isFetch(Span span) {
    return span.name().equals(FETCH);
  }

  static boolean isRaftReplication(Span span) {
    return span.kind() == SpanKind.CLIENT && span.name().equals("raft.log_replicate");
  }

  /** Whether this is the fetch of a follower that a partition's commit does not wait for. */
  static boolean isOutOfSync(Span span) {
    return isFetch(span)
        && SpanValues.text(span, "replication.follower.in_sync").orElse("").equals("false");
  }
}
