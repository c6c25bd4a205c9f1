package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.statemachine.TransactionContext;

/**
 * A transaction without envelopes, for the application's state machine. Changes are passed to
 * Ratis's transaction.
 */
final class TransactionView implements TransactionContext {
  private final TransactionContext ratis;

  private TransactionView(TransactionContext ratis) {
    this.ratis = ratis;
  }

  /** The transaction itself if it has no envelope. */
  static TransactionContext of(TransactionContext transaction) {
    TransactionView view = new TransactionView(transaction);
    return view.cause().isPresent() ? view : transaction;
  }

  /** The underlying transaction of a state machine's result. */
  static TransactionContext ratisOf(TransactionContext context) {
    return context instanceof TransactionView view ? view.ratis : context;
  }

  /** The request that wrote the transaction; absent without an envelope. */
  TraceContext cause() {
    LogEntryProto entry = ratis.getLogEntry();
    if (entry != null) {
      return Envelope.causeOf(entry);
    }
    StateMachineLogEntryProto data = ratis.getStateMachineLogEntry();
    return data == null ? TraceContext.none() : Envelope.of(data.getLogData()).cause();
  }

  @Override
  public RaftPeerRole getServerRole() {
    return ratis.getServerRole();
  }

  @Override
  public RaftClientRequest getClientRequest() {
    RaftClientRequest request = ratis.getClientRequest();
    return request == null ? null : Envelope.unwrapped(request);
  }

  @Override
  public StateMachineLogEntryProto getStateMachineLogEntry() {
    StateMachineLogEntryProto entry = ratis.getStateMachineLogEntry();
    return entry == null ? null : Envelope.unwrapped(entry);
  }

  @Override
  public LogEntryProto getLogEntry() {
    LogEntryProto entry = ratis.getLogEntry();
    return entry == null ? null : Envelope.unwrapped(entry);
  }

  @Override
  public LogEntryProto initLogEntry(long term, long index) {
    return Envelope.unwrapped(ratis.initLogEntry(term, index));
  }

  @Override
  public TransactionContext setException(Exception exception) {
    ratis.setException(exception);
    return this;
  }

  @Override
  public Exception getException() {
    return ratis.getException();
  }

  @Override
  public TransactionContext setStateMachineContext(Object stateMachineContext) {
    ratis.setStateMachineContext(stateMachineContext);
    return this;
  }

  @Override
  public Object getStateMachineContext() {
    return ratis.getStateMachineContext();
  }

  @Override
  public TransactionContext setShouldCommit(boolean shouldCommit) {
    ratis.setShouldCommit(shouldCommit);
    return this;
  }

  @Override
  public boolean shouldCommit() {
    return ratis.shouldCommit();
  }

  @Override
  public TransactionContext preAppendTransaction() throws IOException {
    return ratis.preAppendTransaction();
  }

  @Override
  public TransactionContext cancelTransaction() throws IOException {
    return ratis.cancelTransaction();
  }
}
