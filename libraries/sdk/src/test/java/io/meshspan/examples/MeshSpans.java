package io.meshspan.examples;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

public final class MeshSpans {
  public static void main(String[] arguments) {
    List<String> path = List.of("node-1", "node-2", "node-3");
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      var mesh = sdk.meshspan().mesh();
      byte[] header = TraceContext.none().toBytes(); // travels with the message
      for (int hop = 1; hop < path.size(); hop++) {
        // On the node that sends:
        var sender = mesh.continuing(TraceContext.fromBytes(header)).as(SpanKind.PRODUCER);
        try (var send = sender.messageForwarding("node-1", "node-3", "message-1")) {
          send.messageHop(hop).nextHopId(path.get(hop));
          header = send.trace().toBytes();
        }
        // On the node that receives:
        var receiver = mesh.continuing(TraceContext.fromBytes(header)).as(SpanKind.CONSUMER);
        try (var receive = receiver.messageForwarding("node-1", "node-3", "message-1")) {
          receive.messageHop(hop).previousHopId(path.get(hop - 1));
          header = receive.trace().toBytes();
        }
      }
    }
  }
}
