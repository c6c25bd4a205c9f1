package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.LifeCycle;

/**
 * Wraps the application's state machine: records applied entries, and removes envelopes from
 * requests and entries, while the log keeps them. Everything without an envelope passes unchanged.
 */
final class TracedStateMachine implements StateMachine {
  private final StateMachine application;
  private final LongFunction<String> stateHash;
  private final RatisTracing tracing;
  private volatile DivisionTracing division; // null before the start, or if tracing failed

  TracedStateMachine(
      StateMachine application, LongFunction<String> stateHash, RatisTracing tracing) {
    this.application = application;
    this.stateHash = stateHash;
    this.tracing = tracing;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    division = tracing.stateMachineStarts(server, groupId);
    application.initialize(server, groupId, storage);
  }

  // --- before the entry is in the log

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    Message message = request.getMessage();
    TraceContext cause = message == null ? TraceContext.none() : TracedMessage.causeOf(message);
    TransactionContext applicationContext =
        application.startTransaction(Envelope.unwrapped(request));
    if (!cause.isPresent()) {
      return applicationContext;
    }
    StateMachineLogEntryProto data = applicationContext.getStateMachineLogEntry();
    if (data != null) {
      data = data.toBuilder().setLogData(new Envelope(cause, data.getLogData()).toBytes()).build();
    }
    return TransactionContext.newBuilder()
        .setStateMachine(this) // Ratis calls the state machine of the context
        .setClientRequest(request)
        .setStateMachineLogEntry(data)
        .setStateMachineContext(applicationContext.getStateMachineContext())
        .build()
        .setException(applicationContext.getException())
        .setShouldCommit(applicationContext.shouldCommit());
  }

  @Override
  public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
    TransactionContext applicationContext =
        application.startTransaction(Envelope.unwrapped(entry), role);
    if (!Envelope.causeOf(entry).isPresent()) {
      return applicationContext;
    }
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setLogEntry(entry)
        .setServerRole(role)
        .build()
        .setStateMachineContext(applicationContext.getStateMachineContext())
        .setException(applicationContext.getException());
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws IOException {
    return TransactionView.unwrap(
        application.preAppendTransaction(TransactionView.of(transaction)));
  }

  @Override
  public TransactionContext cancelTransaction(TransactionContext transaction) throws IOException {
    return TransactionView.unwrap(application.cancelTransaction(TransactionView.of(transaction)));
  }

  // --- once the entry is committed

  @Override
  public TransactionContext applyTransactionSerial(TransactionContext transaction)
      throws InvalidProtocolBufferException {
    return TransactionView.unwrap(
        application.applyTransactionSerial(TransactionView.of(transaction)));
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    DivisionTracing traced = division;
    LogEntryProto entry = transaction.getLogEntry();
    if (traced == null || entry == null) {
      return application.applyTransaction(TransactionView.of(transaction));
    }
    BiConsumer<Object, Throwable> callback = traced.applying(entry, tracing.replayDetection());
    CompletableFuture<Message> reply;
    try {
      reply = application.applyTransaction(TransactionView.of(transaction));
    } catch (RuntimeException | Error e) {
      callback.accept(null, e);
      throw e;
    }
    CallResults.report(reply, null, callback);
    if (reply != null && reply.isDone()) { // otherwise the state may still lack this entry
      traced.hashState(entry.getIndex(), stateHash);
    }
    traced.appliedUpTo(entry.getIndex());
    return reply;
  }

  // --- delegated

  @Override
  public DataApi data() {
    return new TracedDataApi(application.data(), this::flushStarted);
  }

  private void flushStarted(long index) {
    DivisionTracing traced = division;
    if (traced != null) {
      traced.flushStarted(index);
    }
  }

  @Override
  public EventApi event() {
    DivisionTracing traced = division;
    return traced == null ? application.event() : new TracedEventApi(application.event(), traced);
  }

  @Override
  public LeaderEventApi leaderEvent() {
    return application.leaderEvent();
  }

  @Override
  public FollowerEventApi followerEvent() {
    return application.followerEvent();
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    return application.query(unwrapped(request));
  }

  @Override
  public CompletableFuture<Message> queryStale(Message request, long minIndex) {
    return application.queryStale(unwrapped(request), minIndex);
  }

  private static Message unwrapped(Message query) {
    return Envelope.causeOfRatisMessage(query).isPresent() ? TracedMessage.unwrap(query) : query;
  }

  @Override
  public LifeCycle.State getLifeCycleState() {
    return application.getLifeCycleState();
  }

  @Override
  public void pause() {
    application.pause();
  }

  @Override
  public void reinitialize() throws IOException {
    application.reinitialize();
  }

  @Override
  public long takeSnapshot() throws IOException {
    return application.takeSnapshot();
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return application.getStateMachineStorage();
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    return application.getLatestSnapshot();
  }

  @Override
  public TermIndex getLastAppliedTermIndex() {
    return application.getLastAppliedTermIndex();
  }

  @Override
  public String toStateMachineLogEntryString(StateMachineLogEntryProto entry) {
    return application.toStateMachineLogEntryString(Envelope.unwrapped(entry));
  }

  @Override
  public void close() throws IOException {
    if (division != null) {
      tracing.stateMachineClosed(division);
    }
    application.close();
  }

  @Override
  public String toString() {
    return "traced " + application;
  }
}
