package io.meshspan.mesh.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.transport.Frame;
import io.meshspan.mesh.transport.SendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LinkMonitorTest {
  private static final NodeId NEIGHBOUR = new NodeId(2);

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L); // it overflows
  private final List<Frame.Probe> sent = new ArrayList<>();
  private SendOutcome outcome = SendOutcome.ACCEPTED;

  private final LinkMonitor monitor =
      new LinkMonitor(
          List.of(NEIGHBOUR),
          (neighbour, frame) -> {
            sent.add((Frame.Probe) frame);
            return outcome;
          },
          Duration.ofSeconds(1),
          nanos::get);

  @Test
  void aLinkHasNoQualityBeforeTheFirstReply() {
    monitor.probeAll();
    assertThat(monitor.quality(NEIGHBOUR)).isEmpty();
    assertThat(monitor.qualities()).isEmpty();
  }

  @Test
  void theRoundTripTimeIsSmoothed() {
    for (int i = 0; i < 40; i++) {
      probeAnsweredAfter(Duration.ofMillis(12));
    }
    LinkQuality quality = monitor.quality(NEIGHBOUR).orElseThrow();
    assertThat(quality.rttMillis()).isEqualTo(12, within(0.01));
    assertThat(quality.jitterMillis()).isEqualTo(0, within(0.01));
    assertThat(quality.loss()).isZero();
    assertThat(quality.expectedTransmissions()).isEqualTo(1, within(1e-9));

    probeAnsweredAfter(Duration.ofMillis(92));
    // RFC 6298: one eighth of the way
    assertThat(monitor.quality(NEIGHBOUR).orElseThrow().rttMillis()).isEqualTo(22, within(0.1));
  }

  @Test
  void aSilentLinkIsUnusableUntilItReplies() {
    probeAnsweredAfter(Duration.ofMillis(3));
    for (int i = 0; i < 8; i++) {
      monitor.probeAll();
      advance(Duration.ofMillis(500));
    }
    assertThat(monitor.quality(NEIGHBOUR).orElseThrow().isUsable()).isFalse();
    for (int i = 0; i < 4; i++) {
      probeAnsweredAfter(Duration.ofMillis(3));
    }
    assertThat(monitor.quality(NEIGHBOUR).orElseThrow().isUsable()).isTrue();
  }

  @Test
  void aProbeThatCannotBeSentCountsAsLost() {
    probeAnsweredAfter(Duration.ofMillis(3));
    outcome = SendOutcome.QUEUE_FULL;
    monitor.probeAll();
    assertThat(monitor.quality(NEIGHBOUR).orElseThrow().loss()).isEqualTo(0.25);
  }

  @Test
  void aLinkIsUnusableWithoutAConnectionAndANewOneStartsOver() {
    for (int i = 0; i < 10; i++) {
      probeAnsweredAfter(Duration.ofMillis(3));
    }
    monitor.probeAll(); // this one will never be answered
    outcome = SendOutcome.LINK_DOWN;
    monitor.probeAll();
    assertThat(monitor.quality(NEIGHBOUR).orElseThrow().isUsable()).isFalse();

    outcome = SendOutcome.ACCEPTED;
    advance(Duration.ofSeconds(5));
    probeAnsweredAfter(Duration.ofMillis(40));
    LinkQuality afresh = monitor.quality(NEIGHBOUR).orElseThrow();
    assertThat(afresh.rttMillis()).isEqualTo(40, within(0.01));
    assertThat(afresh.loss()).isZero();
  }

  @Test
  void lossIsKnownWithoutAnyReply() {
    outcome = SendOutcome.LINK_DOWN;
    monitor.probeAll();
    assertThat(monitor.loss(NEIGHBOUR)).isEmpty();
    outcome = SendOutcome.ACCEPTED;
    monitor.probeAll();
    assertThat(monitor.loss(NEIGHBOUR)).isEmpty();
    for (int i = 0; i < 3; i++) {
      advance(Duration.ofMillis(1001));
      monitor.probeAll();
    }
    assertThat(monitor.quality(NEIGHBOUR)).isEmpty();
    assertThat(monitor.loss(NEIGHBOUR).orElseThrow()).isEqualTo(1 - 0.75 * 0.75 * 0.75);
    probeAnsweredAfter(Duration.ofMillis(3));
    assertThat(monitor.loss(NEIGHBOUR).orElseThrow()).isLessThan(1 - 0.75 * 0.75 * 0.75);
  }

  @Test
  void theLossOfAClosedConnectionIsKeptUntilTheNextOneHasItsOwn() {
    monitor.probeAll();
    advance(Duration.ofMillis(1001));
    outcome = SendOutcome.LINK_DOWN;
    monitor.probeAll(); // gives up on the probe, then finds no connection
    assertThat(monitor.loss(NEIGHBOUR)).hasValue(0.25);
    outcome = SendOutcome.ACCEPTED;
    monitor.probeAll();
    assertThat(monitor.loss(NEIGHBOUR)).hasValue(0.25);
    probeAnsweredAfter(Duration.ofMillis(3));
    assertThat(monitor.loss(NEIGHBOUR)).hasValue(0);
  }

  @Test
  void aLinkThatStaysDownHasNoLoss() {
    monitor.probeAll();
    advance(Duration.ofMillis(1001));
    outcome = SendOutcome.LINK_DOWN;
    for (int i = 0; i < 4; i++) {
      monitor.probeAll();
      assertThat(monitor.loss(NEIGHBOUR)).hasValue(0.25);
    }
    monitor.probeAll();
    assertThat(monitor.loss(NEIGHBOUR)).isEmpty();
  }

  @Test
  void unexpectedRepliesAreIgnored() {
    monitor.onReply(NEIGHBOUR, new Frame.ProbeReply(4711));
    monitor.probeAll();
    Frame.ProbeReply reply = new Frame.ProbeReply(sent.get(0).number());
    monitor.onReply(new NodeId(3), reply);
    assertThat(monitor.quality(NEIGHBOUR)).isEmpty();
    monitor.onReply(NEIGHBOUR, reply);
    monitor.onReply(NEIGHBOUR, reply);
    assertThat(monitor.quality(NEIGHBOUR)).isPresent();
  }

  private void probeAnsweredAfter(Duration time) {
    monitor.probeAll();
    advance(time);
    monitor.onReply(NEIGHBOUR, new Frame.ProbeReply(sent.get(sent.size() - 1).number()));
  }

  private void advance(Duration time) {
    nanos.addAndGet(time.toNanos());
  }
}
