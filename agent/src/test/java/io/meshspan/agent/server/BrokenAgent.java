package io.meshspan.agent.server;

import static net.bytebuddy.matcher.ElementMatchers.isMethod;
import static net.bytebuddy.matcher.ElementMatchers.isPublic;

import io.meshspan.agent.fixture.ThrowingAdvice;
import io.meshspan.instrumentation.kafka.KafkaHooks;
import io.meshspan.instrumentation.zookeeper.ZooKeeperHooks;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;

/** A copy of the stand-alone agent in which every hook of a server prints its name and throws. */
final class BrokenAgent {
  private BrokenAgent() {}

  static Path write(Path agent, Path copy) throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(Files.copy(agent, copy))) {
      for (Class<?> hooks : List.of(KafkaHooks.class, ZooKeeperHooks.class)) {
        byte[] broken =
            new ByteBuddy()
                .decorate(hooks)
                .visit(Advice.to(ThrowingAdvice.class).on(isMethod().and(isPublic())))
                .make()
                .getBytes();
        Path entry =
            jar.getPath("meshspan/hooks", hooks.getName().replace('.', '/') + ".classdata");
        Files.write(entry, broken, StandardOpenOption.TRUNCATE_EXISTING); // fails if it has moved
      }
    }
    return copy;
  }
}
