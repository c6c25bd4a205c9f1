package io.meshspan.mesh.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.mesh.LinkState;
import org.junit.jupiter.api.Test;

final class LinkClassifierTest {
  private final LinkClassifier link = new LinkClassifier();

  private void answer(int times, double millis) {
    for (int i = 0; i < times; i++) {
      link.answered(millis);
    }
  }

  @Test
  void aLinkIsDownOnlyAfterAConnectionAndThreeRoundsWithout() {
    link.down();
    link.down();
    link.down();
    assertThat(link.state()).isEmpty();

    link.connected();
    answer(1, 10);
    link.down();
    link.down();
    assertThat(link.state()).hasValue(LinkState.UP);
    link.down();
    assertThat(link.state()).hasValue(LinkState.DOWN);
  }

  @Test
  void aLinkIsLossyFromThreeLostProbesUntilEightAreAnswered() {
    answer(8, 10);
    link.unanswered();
    link.unanswered();
    assertThat(link.state()).hasValue(LinkState.UP);

    link.unanswered();
    answer(7, 10);
    assertThat(link.state()).hasValue(LinkState.LOSSY);
    answer(1, 10);
    assertThat(link.state()).hasValue(LinkState.UP);
  }

  @Test
  void aLinkIsSlowWhileAllProbesAreHoweverLongThatLasts() {
    answer(20, 10);
    answer(3, 400);
    assertThat(link.state()).hasValue(LinkState.UP);

    answer(1_000, 400);
    assertThat(link.state()).hasValue(LinkState.SLOW);
    answer(1, 12);
    assertThat(link.state()).hasValue(LinkState.UP);
  }
}
