package io.meshspan.agent.ratis;

import static net.bytebuddy.matcher.ElementMatchers.isMethod;
import static net.bytebuddy.matcher.ElementMatchers.isPublic;

import io.meshspan.agent.fixture.ThrowingAdvice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/** A copy of the extension in which every hook for Ratis prints its name and throws an error. */
final class BrokenExtension {
  private static final String PACKAGE = "io.meshspan.agent.shaded.instrumentation.ratis.";

  private BrokenExtension() {}

  static Path write(Path extension, Path copy) throws IOException {
    Files.copy(extension, copy);
    try (ClassFileLocator classes =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForJarFile.of(extension.toFile()),
            ClassFileLocator.ForClassLoader.ofSystemLoader())) {
      TypePool types = TypePool.Default.of(classes);
      for (String hooks : List.of("RatisServerHooks", "RatisClientHooks", "RatisEnvelopeHooks")) {
        new ByteBuddy()
            .decorate(types.describe(PACKAGE + hooks).resolve(), classes)
            .visit(Advice.to(ThrowingAdvice.class).on(isMethod().and(isPublic())))
            .make()
            .inject(copy.toFile());
      }
    }
    return copy;
  }
}
