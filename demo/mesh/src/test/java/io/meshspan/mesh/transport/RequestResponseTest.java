package io.meshspan.mesh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestResponseTest {
  private static final NodeId ASKED = new NodeId(2);
  private static final NodeId ANOTHER = new NodeId(3);
  private static final Bytes QUESTION = Bytes.fromHex("01");

  private RequestResponse exchange;

  @Test
  void aResponseCompletesItsRequest() throws IOException {
    exchange =
        new RequestResponse(
            (neighbour, frame) -> {
              long number = ((Frame.Request) frame).number();
              exchange.onResponse(ANOTHER, new Frame.Response(number, Bytes.fromHex("bad0")));
              exchange.onResponse(ASKED, new Frame.Response(number + 1, Bytes.fromHex("bad1")));
              exchange.onResponse(ASKED, new Frame.Response(number, Bytes.fromHex("600d")));
              return SendOutcome.ACCEPTED;
            },
            Duration.ofSeconds(5));
    assertThat(exchange.request(ASKED, QUESTION, TraceContext.none()))
        .isEqualTo(Bytes.fromHex("600d"));
  }

  @Test
  void failedRequestsNameTheNeighbour() {
    RequestResponse down =
        new RequestResponse((neighbour, frame) -> SendOutcome.LINK_DOWN, Duration.ofSeconds(5));
    assertThatThrownBy(() -> down.request(ASKED, QUESTION, TraceContext.none()))
        .isInstanceOf(IOException.class)
        .hasMessage("the link to node-2 rejected a request: LINK_DOWN");
    RequestResponse silent =
        new RequestResponse((neighbour, frame) -> SendOutcome.ACCEPTED, Duration.ofMillis(20));
    assertThatThrownBy(() -> silent.request(ASKED, QUESTION, TraceContext.none()))
        .isInstanceOf(IOException.class)
        .hasMessage("node-2 did not answer within 20 ms");
  }
}
