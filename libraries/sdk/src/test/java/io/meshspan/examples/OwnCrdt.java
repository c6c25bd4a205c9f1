package io.meshspan.examples;

import io.meshspan.api.crdt.CrdtSpans;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.sdk.MeshspanSdk;
import java.util.Map;
import java.util.TreeMap;

/** The first program of {@code docs/applications/guide/crdt.md}. */
public final class OwnCrdt implements AutoCloseable {
  record State(String value, long time, String writer, Map<String, Long> version) {}

  record Message(State state, Map<String, String> trace) {}

  private final String id;
  private final MeshspanSdk sdk;
  private final CrdtSpans crdt;
  private State state = new State("", 0, "", Map.of());

  OwnCrdt(String id) {
    this.id = id;
    // Two replicas share this JVM. With one replica in each, leave out asGlobal(false).
    sdk = MeshspanSdk.builder().serviceName("my-crdt").nodeId(id).asGlobal(false).start();
    crdt = sdk.meshspan().crdt();
  }

  /** At a local update. Send the result to the peers. */
  Message set(String value) {
    var version = new TreeMap<>(state.version());
    version.merge(id, 1L, Long::sum);
    state = new State(value, state.time() + 1, id, version);
    try (var broadcast = crdt.crdtBroadcast("lww_register")) {
      return new Message(state, broadcast.key("color").trace().toHeaders());
    }
  }

  /** At the receipt of a peer's state. */
  void merge(Message message) {
    var fromPeer = crdt.continuing(TraceContext.fromHeaders(message.trace()));
    try (var merge = fromPeer.crdtMerge("lww_register", id)) {
      State other = message.state();
      boolean isNewer =
          other.time() > state.time()
              || (other.time() == state.time() && other.writer().compareTo(state.writer()) > 0);
      State winner = isNewer ? other : state;
      var version = new TreeMap<>(state.version());
      other.version().forEach((writer, count) -> version.merge(writer, count, Math::max));
      state = new State(winner.value(), winner.time(), winner.writer(), version);
      merge.key("color").changesCount(isNewer ? 1 : 0);
    }
  }

  /** About every ten seconds. */
  void report() {
    String hash = Integer.toHexString(state.value().hashCode());
    crdt.crdtStatus(hash).key("color").version(state.version().toString()).close();
  }

  @Override
  public void close() {
    sdk.close();
  }

  public static void main(String[] arguments) {
    try (OwnCrdt first = new OwnCrdt("node-1");
        OwnCrdt second = new OwnCrdt("node-2")) {
      Message red = first.set("red");
      Message blue = second.set("blue"); // concurrent
      first.merge(blue);
      second.merge(red);
      first.report();
      second.report();
    }
  }
}
