package io.meshspan.instrumentation.common.hooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AccessorTest {
  private static class Server {
    private int epoch;

    void nextEpoch() {
      epoch = epoch + 1;
    }
  }

  private static final class Leader extends Server {}

  @Test
  void aPrivateInheritedFieldIsReadAnewEachTime() {
    Accessor epoch = Accessor.of("epoch", "moved.Leader", Leader.class.getName());
    Leader leader = new Leader();

    assertThat(epoch.getLong(leader)).isZero();
    leader.nextEpoch();
    assertThat(epoch.getLong(leader)).isOne();
  }

  @Test
  void aMethodOfAnInterfaceIsCalledOnAnyImplementation() {
    Accessor isEmpty = Accessor.of("isEmpty", Collection.class.getName());

    assertThat(isEmpty.getBoolean(List.of(1))).isFalse();
    assertThat(isEmpty.getBoolean(new ArrayDeque<>())).isTrue();
  }

  @Test
  void anObjectOfAnotherTypeIsRefusedBeforeAndAfterTheFirstRead() {
    Accessor size = Accessor.of("size", Collection.class.getName());

    assertThatIllegalStateException()
        .isThrownBy(() -> size.get("text"))
        .withMessage("cannot read java.util.Collection.size");
    assertThat(size.getLong(List.of(1, 2))).isEqualTo(2);
    assertThatIllegalStateException().isThrownBy(() -> size.get("text"));
  }
}
