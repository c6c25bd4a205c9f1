package io.meshspan.instrumentation.ratis;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ExitUtils;

/** A state machine without tracing that stores the applied entries. */
final class Ledger extends BaseStateMachine {
  static {
    // Ratis ends the process if a server fails, which would end all tests.
    ExitUtils.disableSystemExit();
  }

  final List<Applied> applied = new CopyOnWriteArrayList<>();

  /** An entry as the application received it. */
  record Applied(long term, long index, String text) {}

  /** Looks pending to the caller, however soon the other thread completes it. */
  private static final class PendingReply extends CompletableFuture<Message> {
    @Override
    public boolean isDone() {
      return false;
    }
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    String text = entry.getStateMachineLogEntry().getLogData().toStringUtf8();
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    applied.add(new Applied(entry.getTerm(), entry.getIndex(), text));
    if (text.startsWith("refuse")) {
      return CompletableFuture.failedFuture(new IllegalStateException(text));
    }
    if (text.startsWith("wait")) {
      return new PendingReply().completeAsync(() -> Message.EMPTY);
    }
    return CompletableFuture.completedFuture(Message.valueOf("applied " + text));
  }

  List<String> texts() {
    return applied.stream().map(Applied::text).toList();
  }
}
