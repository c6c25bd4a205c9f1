package io.meshspan.api;

import java.io.IOException;
import java.nio.channels.FileChannel;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Serializes tests or test classes that start a mesh of processes, across JVMs: a starting mesh
 * needs all of a small machine, and has time limits.
 */
public final class OneMeshAtATime implements BeforeAllCallback, BeforeEachCallback {
  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    lock(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    lock(context);
  }

  private static void lock(ExtensionContext context) throws IOException {
    ExtensionContext.Store store =
        context.getStore(ExtensionContext.Namespace.create(OneMeshAtATime.class));
    if (store.get("lock") == null) { // the test's class may have it
      FileChannel file = LockFiles.open("test-mesh.lock");
      file.lock(); // released with the channel, and by the system if this JVM is killed
      store.put("lock", file); // closes the channel with the context
    }
  }
}
