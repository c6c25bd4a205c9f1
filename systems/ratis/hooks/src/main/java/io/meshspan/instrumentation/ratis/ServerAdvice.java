package io.meshspan.instrumentation.ratis;

import java.util.function.BiConsumer;
import net.bytebuddy.asm.Advice;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/** The code that {@link RatisServerLibrary} inlines into Ratis. */
final class ServerAdvice {
  private ServerAdvice() {}

  static final class Start {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This RaftServer.Division division) {
      RatisServerHooks.starting(division);
    }
  }

  static final class Close {
    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.This RaftServer.Division division) {
      RatisServerHooks.closed(division);
    }
  }

  static final class RequestVote {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static BiConsumer<Object, Throwable> onEnter(
        @Advice.Argument(0) RequestVoteRequestProto request) {
      return RatisServerHooks.requestingVote(request);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter BiConsumer<Object, Throwable> callback,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      RatisServerHooks.ended(callback, result, thrown);
    }
  }

  static final class BecomeLeader {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This RaftServer.Division division) {
      RatisServerHooks.becameLeader(division);
    }
  }

  static final class LearnLeader {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This RaftServer.Division division) {
      RatisServerHooks.leaderChanged(division);
    }
  }

  static final class SendEntries {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.FieldValue("server") RaftServer.Division division,
        @Advice.Return AppendEntriesRequestProto request) {
      RatisServerHooks.sending(division, request);
    }
  }

  static final class ReceiveResponse {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("server") RaftServer.Division division,
        @Advice.Argument(1) AppendEntriesReplyProto reply) {
      RatisServerHooks.responseReceived(division, reply);
    }
  }

  static final class CompareTerm {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.FieldValue("server") RaftServer.Division division,
        @Advice.Argument(0) FollowerInfo follower,
        @Advice.Return boolean stepsDown) {
      if (stepsDown) {
        RatisServerHooks.deposed(division, follower);
      }
    }
  }

  static final class ReceiveEntries {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static BiConsumer<Object, Throwable> onEnter(
        @Advice.This RaftServer server, @Advice.Argument(0) AppendEntriesRequestProto request) {
      return RatisServerHooks.receiving(server, request);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter BiConsumer<Object, Throwable> callback,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      RatisServerHooks.ended(callback, result, thrown);
    }
  }

  static final class Apply {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static BiConsumer<Object, Throwable> onEnter(
        @Advice.This RaftServer.Division division, @Advice.Argument(0) LogEntryProto entry) {
      return RatisServerHooks.applying(division, entry);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.This RaftServer.Division division,
        @Advice.Argument(0) LogEntryProto entry,
        @Advice.Enter BiConsumer<Object, Throwable> callback,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      RatisServerHooks.ended(callback, result, thrown);
      RatisServerHooks.applied(division, entry);
    }
  }

  static final class Flush {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.FieldValue("server") RaftServer.Division division,
        @Advice.FieldValue("lastWrittenIndex") long index,
        @Advice.Return boolean flushes) {
      if (flushes) {
        RatisServerHooks.flushing(division, index);
      }
    }
  }

  static final class Submit {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static BiConsumer<Object, Throwable> onEnter(
        @Advice.This Object receiver, @Advice.Argument(0) RaftClientRequest request) {
      return RatisServerHooks.submitting(receiver, request);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter BiConsumer<Object, Throwable> callback,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      RatisServerHooks.ended(callback, result, thrown);
    }
  }
}
