package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.RAFT_FOLLOWER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_FOLLOWER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_FOLLOWER_IN_SYNC;
import static io.meshspan.model.names.SpanNames.RAFT_LOG_REPLICATE;
import static io.meshspan.model.names.SpanNames.REPLICATION_FETCH;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.Optional;

/** Recognizes the spans in which a leader waits for one follower. */
public final class Followers {
  private Followers() {}

  /** The follower's ID; empty for other spans. */
  public static Optional<String> awaitedIn(Span span) {
    if (isFetch(span)) {
      return SpanFields.of(span).optionalText(REPLICATION_FOLLOWER_ID);
    }
    return isRaftReplication(span)
        ? SpanFields.of(span).optionalText(RAFT_FOLLOWER_ID)
        : Optional.empty();
  }

  static boolean isFetch(Span span) {
    return span.name().equals(REPLICATION_FETCH);
  }

  static boolean isRaftReplication(Span span) {
    return span.kind() == SpanKind.CLIENT && span.name().equals(RAFT_LOG_REPLICATE);
  }

  /** Whether this is the fetch of a follower that a partition's commit does not wait for. */
  static boolean isOutOfSync(Span span) {
    return isFetch(span) && SpanFields.of(span).text(REPLICATION_FOLLOWER_IN_SYNC).equals("false");
  }
}
