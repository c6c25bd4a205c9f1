package io.meshspan.instrumentation.ratis;

import static io.meshspan.instrumentation.common.hooks.Hook.inSubtypes;

import io.meshspan.instrumentation.common.hooks.Hook;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;

/**
 * Removes the envelopes of {@code TracedMessage.wrap} before a state machine sees them, from new
 * requests and from stored entries. A transaction is created by {@code startTransaction}, so it has
 * no envelope either, and the leader stores none.
 */
public final class RatisEnvelopeLibrary extends RatisLibrary {
  private static final String STATE_MACHINE = "org.apache.ratis.statemachine.StateMachine";
  private static final String DATA = STATE_MACHINE + "$DataApi";
  private static final String EVENTS = STATE_MACHINE + "$EventApi";

  /** For the agents, which call it by reflection. */
  public RatisEnvelopeLibrary() {
    super("envelopes", STATE_MACHINE, "RatisEnvelopeHooks");
  }

  @Override
  public List<Hook> hooks() {
    return List.of(
        inSubtypes(STATE_MACHINE, "startTransaction(RaftClientRequest)", First.class),
        inSubtypes(STATE_MACHINE, "startTransaction(LogEntryProto,RaftPeerRole)", First.class),
        inSubtypes(STATE_MACHINE, "query(Message)", First.class),
        inSubtypes(STATE_MACHINE, "queryStale(Message,long)", First.class),
        inSubtypes(
            STATE_MACHINE, "toStateMachineLogEntryString(StateMachineLogEntryProto)", First.class),
        inSubtypes(DATA, "read(LogEntryProto)", First.class),
        inSubtypes(DATA, "read(LogEntryProto,TransactionContext)", First.class),
        inSubtypes(DATA, "write(LogEntryProto)", First.class),
        inSubtypes(DATA, "write(LogEntryProto,TransactionContext)", First.class),
        inSubtypes(DATA, "stream(RaftClientRequest)", First.class),
        inSubtypes(DATA, "link(DataStream,LogEntryProto)", Second.class),
        inSubtypes(EVENTS, "notifyLogFailed(Throwable,LogEntryProto)", Second.class));
  }

  @SuppressWarnings("UnusedVariable") // the assignment replaces the argument
  static final class First {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.Argument(value = 0, readOnly = false, typing = Assigner.Typing.DYNAMIC)
            Object argument) {
      argument = RatisEnvelopeHooks.unwrapped(argument);
    }
  }

  @SuppressWarnings("UnusedVariable") // the assignment replaces the argument
  static final class Second {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.Argument(value = 1, readOnly = false, typing = Assigner.Typing.DYNAMIC)
            Object argument) {
      argument = RatisEnvelopeHooks.unwrapped(argument);
    }
  }
}
