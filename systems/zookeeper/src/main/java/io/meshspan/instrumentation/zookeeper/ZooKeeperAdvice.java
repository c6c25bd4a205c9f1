package io.meshspan.instrumentation.zookeeper;

import java.net.InetAddress;
import net.bytebuddy.asm.Advice;

/** The code that is inlined into ZooKeeper's methods. {@link ZooKeeperLibrary} says where. */
final class ZooKeeperAdvice {
  private ZooKeeperAdvice() {}

  static final class Startup {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object server) {
      ZooKeeperHooks.onServer(server);
    }
  }

  static final class Configure {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) long id) {
      ZooKeeperHooks.onConfigured(id);
    }
  }

  static final class ZabState {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object peer, @Advice.Argument(0) Object state) {
      ZooKeeperHooks.onZabState(peer, state);
    }
  }

  static final class Shutdown {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.FieldValue("self") Object peer) {
      ZooKeeperHooks.onRoleEnding(peer);
    }
  }

  static final class SyncMode {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object peer, @Advice.Argument(0) Object mode) {
      ZooKeeperHooks.onSyncMode(peer, mode);
    }
  }

  static final class LeaderChosen {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("self") Object peer,
        @Advice.Argument(0) long leaderId,
        @Advice.Argument(1) Object votes) {
      ZooKeeperHooks.onLeaderChosen(peer, leaderId, votes);
    }
  }

  static final class ElectionMessage {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.FieldValue("self") Object peer, @Advice.Return Object message) {
      ZooKeeperHooks.onElectionMessage(peer, message);
    }
  }

  static final class ReadPacket {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.FieldValue("self") Object peer) {
      ZooKeeperHooks.onLeaderPacket(peer);
    }
  }

  static final class Ping {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("learnerMaster") Object master, @Advice.This Object handler) {
      ZooKeeperHooks.onPing(master, handler);
    }
  }

  static final class Propose {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("self") Object peer, @Advice.Argument(0) Object request) {
      ZooKeeperHooks.onProposing(peer, request);
    }
  }

  static final class Acknowledgement {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("self") Object peer,
        @Advice.Argument(0) long serverId,
        @Advice.Argument(1) long zxid) {
      ZooKeeperHooks.onAcknowledged(peer, serverId, zxid);
    }
  }

  static final class Commit {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.FieldValue("self") Object peer, @Advice.Argument(0) long zxid) {
      ZooKeeperHooks.onCommitted(peer, zxid);
    }
  }

  static final class Log {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.FieldValue("zks") Object server, @Advice.Argument(0) Object request) {
      ZooKeeperHooks.onLogging(server, request);
    }
  }

  static final class SendAcknowledgement {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object request) {
      ZooKeeperHooks.onStored(request);
    }
  }

  static final class Answer {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.This Object connection,
        @Advice.Argument(2) String operation,
        @Advice.Argument(3) long start,
        @Advice.Argument(4) long end) {
      ZooKeeperHooks.onAnswer(connection, operation, end - start);
    }
  }

  static final class Reply {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object connection, @Advice.Argument(0) Object header) {
      ZooKeeperHooks.onReply(connection, header);
    }
  }

  static final class Admit {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Object factory,
        @Advice.Argument(0) InetAddress address,
        @Advice.Return int open) {
      ZooKeeperHooks.onConnecting(factory, address, open);
    }
  }

  static final class Expire {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object server) {
      ZooKeeperHooks.onSessionExpiring(server);
    }
  }

  static final class Flush {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object database, @Advice.Enter long start) {
      ZooKeeperHooks.onFlushed(database, start);
    }
  }
}
