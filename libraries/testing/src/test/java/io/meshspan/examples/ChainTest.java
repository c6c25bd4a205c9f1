package io.meshspan.examples;

import static io.meshspan.api.history.OperationOutcome.OK;
import static io.meshspan.api.history.OperationType.READ;
import static io.meshspan.api.history.OperationType.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.api.history.OperationSpan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.testing.MeshspanExtension;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ChainTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  @Test
  void clientsSeeOneRegister() {
    spans.forEachSeed(
        1,
        200,
        seed -> {
          new Chain(spans, seed, Boolean.getBoolean("bug")).run();
          assertThat(spans).history().isLinearizable();
        });
  }

  /** Chain replication: writes pass from the head to the tail, which answers all calls. */
  static final class Chain {
    private record Message(String type, String client, int value) {}

    private final Map<String, OperationSpan> calls = new HashMap<>();
    private final Map<String, Meshspan> nodes = new HashMap<>();
    private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();
    private final Random random;
    private final boolean acknowledgesEarly;
    private long now;
    private int messages;
    private int writes;
    private int stored;

    Chain(MeshspanExtension spans, long seed, boolean acknowledgesEarly) {
      this.random = new Random(seed);
      this.acknowledgesEarly = acknowledgesEarly;
      spans.useClock(() -> now, MILLISECONDS);
      List.of("c1", "c2", "head", "tail").forEach(id -> nodes.put(id, spans.node(id).start()));
    }

    void run() {
      after(1, () -> write("c1"));
      after(1, () -> read("c2"));
      while (!events.isEmpty() && events.firstKey() < 1_000) {
        now = events.firstKey();
        events.remove(now).forEach(Runnable::run);
      }
    }

    private void write(String client) {
      var call = nodes.get(client).history().detached().operation("x", WRITE);
      calls.put(client, call.value("" + ++writes));
      send(client, "head", new Message("Write", client, writes), call.trace());
    }

    private void read(String client) {
      var call = nodes.get(client).history().detached().operation("x", READ);
      calls.put(client, call.serverId("tail"));
      send(client, "tail", new Message("Read", client, 0), call.trace());
    }

    private void receive(Message message, TraceContext trace) {
      String client = message.client();
      switch (message.type()) {
        case "Write" -> {
          send("head", "tail", new Message("Update", client, message.value()), trace);
          if (acknowledgesEarly) {
            send("head", client, new Message("Ack", client, 0), trace);
          }
        }
        case "Update" -> {
          stored = Math.max(stored, message.value());
          if (!acknowledgesEarly) {
            send("tail", client, new Message("Ack", client, 0), trace);
          }
        }
        case "Read" -> send("tail", client, new Message("Value", client, stored), trace);
        case "Ack" -> {
          calls.get(client).outcome(OK).close();
          after(random.nextInt(50), () -> write(client));
        }
        default -> {
          calls.get(client).value(message.value() == 0 ? "" : "" + message.value());
          calls.get(client).outcome(OK).close();
          after(random.nextInt(50), () -> read(client));
        }
      }
    }

    /** Delivers a message after 1 to 30 ms, with a span on each side. */
    private void send(String from, String to, Message message, TraceContext cause) {
      String id = "m" + ++messages;
      var sent = nodes.get(from).mesh().continuing(cause).messageForwarding(from, to, id);
      sent.messageType(message.type()).close();
      after(
          1 + random.nextInt(30),
          () -> {
            var mesh = nodes.get(to).mesh().continuing(sent.trace()).as(SpanKind.CONSUMER);
            try (var span = mesh.messageForwarding(from, to, id)) {
              receive(message, span.messageType(message.type()).trace());
            }
          });
    }

    private void after(long millis, Runnable task) {
      events.computeIfAbsent(now + millis, any -> new ArrayList<>()).add(task);
    }
  }
}
