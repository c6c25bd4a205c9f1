package io.meshspan.mesh.identity.service;

import io.meshspan.mesh.process.LogOutput;
import io.meshspan.mesh.process.ParentProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;

/** The process of the identity service. Prints ENDPOINT and READY lines. */
public final class IdentityProcess {
  private static final int BAD_USAGE = 2;
  private static final int CANNOT_START = 1;

  private IdentityProcess() {}

  /**
   * Runs the service until the parent process closes the input.
   *
   * @return the exit code
   */
  public static int run(
      List<String> arguments, InputStream parent, PrintStream out, PrintStream err) {
    if (arguments.contains("--help")) {
      out.print(IdentityOptions.usage());
      return 0;
    }
    IdentityOptions options;
    try {
      options = IdentityOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      err.println("meshspan-mesh identity: " + e.getMessage());
      return BAD_USAGE;
    }
    LogOutput.use(options.data().resolve("identity.log"));
    try (IdentityService service = IdentityService.start(options)) {
      service
          .endpoints()
          .forEach((node, address) -> out.println("ENDPOINT " + node + " " + address));
      out.println("READY");
      ParentProcess.awaitEnd(parent, service::handleCommand);
      return 0;
    } catch (IOException e) {
      err.println("meshspan-mesh identity: cannot start: " + e.getMessage());
      return CANNOT_START;
    }
  }
}
