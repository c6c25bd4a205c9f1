package io.meshspan.mesh.evm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Decodes a response of the module in {@code src/main/rust}. */
final class EvmResponseReader {
  private static final int EXECUTED = 0;
  private static final int FRAME_START = 1;

  private final ByteBuffer left;
  private final long gasLimit;

  /**
   * @param gasLimit gas limit of the transaction
   */
  EvmResponseReader(byte[] response, long gasLimit) {
    this.left = ByteBuffer.wrap(response);
    this.gasLimit = gasLimit;
  }

  ExecutionResult read() {
    boolean isValid = left.get() == EXECUTED;
    long gasUsed = left.getLong();
    String error = text();
    Bytes output = bytes();
    List<ExecutionResult.Event> events = events();
    Bytes changes = bytes();
    return new ExecutionResult(isValid, gasUsed, error, output, events, changes, frames(gasUsed));
  }

  private List<ExecutionResult.Event> events() {
    List<ExecutionResult.Event> events = new ArrayList<>();
    for (int more = left.getInt(); more > 0; more--) {
      Bytes address = bytes(WorldState.ADDRESS);
      List<Digest> topics = new ArrayList<>();
      for (int topic = left.getInt(); topic > 0; topic--) {
        topics.add(new Digest(bytes(WorldState.WORD)));
      }
      events.add(new ExecutionResult.Event(address, topics, bytes()));
    }
    return events;
  }

  /** Reads the start and end records of frames. Frames between them are inner calls. */
  private Optional<CallFrame> frames(long gasUsed) {
    Deque<StartedFrame> open = new ArrayDeque<>();
    CallFrame last = null;
    while (left.hasRemaining()) {
      if (left.get() == FRAME_START) {
        boolean creates = left.get() != 0;
        BigInteger value = new BigInteger(1, WorldState.read(left, WorldState.WORD));
        open.push(new StartedFrame(creates, value, left.getLong(), bytes(), new ArrayList<>()));
      } else {
        last = open.pop().ended(text(), bytes(WorldState.ADDRESS), left.getLong(), bytes());
        if (!open.isEmpty()) {
          open.peek().calls.add(last);
        }
      }
    }
    return Optional.ofNullable(last).map(outermost -> outermost.withGas(gasLimit, gasUsed));
  }

  private record StartedFrame(
      boolean creates, BigInteger value, long gasLimit, Bytes input, List<CallFrame> calls) {
    CallFrame ended(String error, Bytes to, long gasUsed, Bytes output) {
      return new CallFrame(creates, to, input, output, value, gasLimit, gasUsed, error, calls);
    }
  }

  private String text() {
    return new String(WorldState.read(left, left.getInt()), UTF_8);
  }

  private Bytes bytes() {
    return bytes(left.getInt());
  }

  private Bytes bytes(int length) {
    return Bytes.of(WorldState.read(left, length));
  }
}
