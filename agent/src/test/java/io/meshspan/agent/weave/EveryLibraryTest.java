package io.meshspan.agent.weave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.util.List;
import java.util.ServiceLoader;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.annotation.AnnotationDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules that the hooks of every system must follow, so that they cannot harm it. */
final class EveryLibraryTest {
  private static final TypePool TYPES =
      TypePool.Default.WithLazyResolution.of(EveryLibraryTest.class.getClassLoader());

  static ServiceLoader<LibraryHooks> libraries() {
    return ServiceLoader.load(LibraryHooks.class);
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void allAdviceCanBeLinked(LibraryHooks library) {
    for (Hook hook : library.hooks()) {
      byte[] advice = ClassFileLocator.ForClassLoader.read(hook.advice());
      assertThatCode(() -> DynamicCalls.rewrite(advice, "test"))
          .as(hook.toString())
          .doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void allAdviceSuppressesEveryThrowable(LibraryHooks library) {
    for (Hook hook : library.hooks()) {
      List<String> suppressed =
          TYPES.describe(hook.advice().getName()).resolve().getDeclaredMethods().stream()
              .flatMap(method -> method.getDeclaredAnnotations().stream())
              .filter(EveryLibraryTest::marksAdvice)
              .map(each -> each.getValue("suppress").resolve(TypeDescription.class).getName())
              .toList();

      assertThat(suppressed).as(hook.toString()).containsOnly(Throwable.class.getName());
    }
  }

  private static boolean marksAdvice(AnnotationDescription annotation) {
    TypeDescription type = annotation.getAnnotationType();
    return type.represents(Advice.OnMethodEnter.class)
        || type.represents(Advice.OnMethodExit.class);
  }
}
