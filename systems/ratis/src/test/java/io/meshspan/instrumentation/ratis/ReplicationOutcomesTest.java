package io.meshspan.instrumentation.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.Meshspan;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Tests the outcomes that a leader can derive from Ratis's appender. */
final class ReplicationOutcomesTest {
  private final Recorded recorded = new Recorded();

  @Test
  void theOutcomeIsThatOfTheFollowersResponse() {
    ReplicationRecorder replication = replication(Duration.ofMinutes(1));
    replication.sending(request(1, 10));
    replication.sending(request(2, 11));

    replication.responseReceived(reply(1, AppendResult.SUCCESS));
    replication.responseReceived(reply(2, AppendResult.INCONSISTENCY));

    assertThat(outcomes()).containsExactly("matched", "rejected");
  }

  @Test
  void withoutAResponseTheFollowerIsUnreachable() {
    ReplicationRecorder replication = replication(Duration.ofMillis(20));
    replication.sending(request(1, 10));

    await().atMost(Cluster.TIMEOUT).until(() -> sweepsAway(replication));

    assertThat(outcomes()).containsExactly("unreachable");
    replication.responseReceived(reply(1, AppendResult.SUCCESS)); // after the timeout
    assertThat(outcomes()).containsExactly("unreachable");
  }

  @Test
  void anAbandonedRequestEndsWhenItsEntriesAreResent() {
    ReplicationRecorder replication = replication(Duration.ofMillis(50));
    replication.sending(request(1, 10));
    replication.sending(request(2, 10));
    replication.responseReceived(reply(2, AppendResult.SUCCESS));

    await().atMost(Cluster.TIMEOUT).until(() -> sweepsAway(replication, 2));

    List<SpanData> spans = recorded.spans("raft.log_replicate");
    SpanData matched = spans.get(0);
    SpanData givenUp = spans.get(1);
    assertThat(Recorded.value(givenUp, "raft.replication.outcome")).isEqualTo("unreachable");
    assertThat(givenUp.getEndEpochNanos()).isLessThanOrEqualTo(matched.getEndEpochNanos());
  }

  @Test
  void aHigherTermRejectsAllPendingRequests() {
    ReplicationRecorder replication = replication(Duration.ofMinutes(1));
    replication.sending(request(1, 10));
    replication.sending(request(2, 11));

    replication.deposed();

    assertThat(outcomes()).containsExactly("rejected", "rejected");
  }

  @Test
  void pendingRequestsOfAStoppedLeaderEndWithoutAnOutcome() {
    ReplicationRecorder replication = replication(Duration.ofMinutes(1));
    replication.sending(request(1, 10));

    replication.stopped();

    assertThat(recorded.spans("raft.log_replicate")).hasSize(1);
    assertThat(outcomes()).isEmpty();
  }

  @Test
  void aReusedCallIdEndsTheEarlierRequest() {
    ReplicationRecorder replication = replication(Duration.ofMinutes(1));
    replication.sending(request(1, 10));
    replication.sending(request(1, 10));

    replication.responseReceived(reply(1, AppendResult.SUCCESS));

    assertThat(recorded.spans("raft.log_replicate")).hasSize(2);
    assertThat(outcomes()).containsExactly("matched");
  }

  private boolean sweepsAway(ReplicationRecorder replication) {
    return sweepsAway(replication, 1);
  }

  private boolean sweepsAway(ReplicationRecorder replication, int spans) {
    replication.sweep();
    return recorded.spans("raft.log_replicate").size() == spans;
  }

  private ReplicationRecorder replication(Duration timeout) {
    return new ReplicationRecorder(
        new GroupMember(Meshspan.of(recorded.openTelemetry), "node-n1", "g"), 3, timeout);
  }

  private List<Object> outcomes() {
    return recorded.spans("raft.log_replicate").stream()
        .map(span -> Recorded.value(span, "raft.replication.outcome"))
        .filter(java.util.Objects::nonNull)
        .toList();
  }

  private static AppendEntriesRequestProto request(long callId, long index) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setCallId(callId)
                .setReplyId(ByteString.copyFromUtf8("n2")))
        .setLeaderTerm(3)
        .addEntries(LogEntryProto.newBuilder().setTerm(3).setIndex(index))
        .build();
  }

  private static AppendEntriesReplyProto reply(long callId, AppendResult result) {
    return AppendEntriesReplyProto.newBuilder()
        .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(callId))
        .setResult(result)
        .build();
  }
}
