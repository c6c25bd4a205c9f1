package io.meshspan.agent.weave;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.common.hooks.Hook;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DynamicCallsTest {
  @ParameterizedTest
  @ValueSource(classes = {ReadsAField.class, GetsAnOwnType.class, TestsAType.class})
  void adviceThatTheLibrarysLoaderCouldNotResolveIsRefused(Class<?> advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rewrite(advice))
        .withMessageContaining("only static methods");
  }

  private static void rewrite(Class<?> advice) {
    DynamicCalls.rewrite(ClassFileLocator.ForClassLoader.read(advice), "test");
  }

  interface ReadsAField {
    static Object onEnter() {
      return Hook.Target.REQUIRED;
    }
  }

  interface GetsAnOwnType {
    static Object onEnter() {
      return Meshspan.global();
    }
  }

  interface TestsAType {
    static boolean onEnter(Object argument) {
      return argument instanceof Meshspan;
    }
  }
}
