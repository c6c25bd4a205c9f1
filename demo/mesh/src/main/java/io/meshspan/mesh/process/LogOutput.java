package io.meshspan.mesh.process;

import java.nio.file.Path;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Configures logging to a file, since standard output belongs to the parent process. */
public final class LogOutput {
  private LogOutput() {}

  /** Must be called before the first logger is created. */
  public static void use(Path file) {
    System.setProperty("mesh.log.file", file.toString());
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }
}
