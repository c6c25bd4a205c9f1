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
  private final TransactionContext delegate;

  private TransactionView(TransactionContext delegate) {
    this.delegate = delegate;
  }

  /** Returns a view, or the transaction itself if it has no envelope. */
  static TransactionContext of(TransactionContext transaction) {
    TransactionView view = new TransactionView(transaction);
    return view.cause().isPresent() ? view : transaction;
  }

  /** Returns Ratis's transaction for one that the state machine has returned. */
  static TransactionContext unwrap(TransactionContext context) {
    return context instanceof TransactionView view ? view.delegate : context;
  }

  /** Returns the trace context in the transaction's envelope; absent without an envelope. */
  TraceContext cause() {
    LogEntryProto entry = delegate.getLogEntry();
    if (entry != null) {
      return Envelope.causeOf(entry);
    }
    StateMachineLogEntryProto data = delegate.getStateMachineLogEntry();
    return data == null ? TraceContext.none() : Envelope.of(data.getLogData()).cause();
  }

  @Override
  public RaftPeerRole getServerRole() {
    return delegate.getServerRole();
  }

  @Override
  public RaftClientRequest getClientRequest() {
    RaftClientRequest request = delegate.getClientRequest();
    return request == null ? null : Envelope.unwrapped(request);
  }

  @Override
  public StateMachineLogEntryProto getStateMachineLogEntry() {
    StateMachineLogEntryProto entry = delegate.getStateMachineLogEntry();
    return entry == null ? null : Envelope.unwrapped(entry);
  }

  @Override
  public LogEntryProto getLogEntry() {
    LogEntryProto entry = delegate.getLogEntry();
    return entry == null ? null : Envelope.unwrapped(entry);
  }

  @Override
  public LogEntryProto initLogEntry(long term, long index) {
    return Envelope.unwrapped(delegate.initLogEntry(term, index));
  }

  @Override
  public TransactionContext setException(Exception exception) {
    delegate.setException(exception);
    return this;
  }

  @Override
  public Exception getException() {
    return delegate.getException();
  }

  @Override
  public TransactionContext setStateMachineContext(Object stateMachineContext) {
    delegate.setStateMachineContext(stateMachineContext);
    return this;
  }

  @Override
  public Object getStateMachineContext() {
    return delegate.getStateMachineContext();
  }

  @Override
  public TransactionContext setShouldCommit(boolean shouldCommit) {
    delegate.setShouldCommit(shouldCommit);
    return this;
  }

  @Override
  public boolean shouldCommit() {
    return delegate.shouldCommit();
  }

  @Override
  public TransactionContext preAppendTransaction() throws IOException {
    return delegate.preAppendTransaction();
  }

  @Override
  public TransactionContext cancelTransaction() throws IOException {
    return delegate.cancelTransaction();
  }
}
