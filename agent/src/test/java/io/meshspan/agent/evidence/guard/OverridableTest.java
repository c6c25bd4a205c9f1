package io.meshspan.agent.evidence.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

final class OverridableTest {
  @Test
  void aDynamicProxyIsNotTheJdksCode() {
    Object proxy =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Runnable.class}, (any, method, all) -> 0);

    assertThat(Overridable.isOfJdk(proxy.getClass())).isFalse();
    assertThat(Overridable.isOfJdk(Thread.class)).isTrue();
  }
}
