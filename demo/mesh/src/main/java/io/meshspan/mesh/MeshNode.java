package io.meshspan.mesh;

import io.meshspan.mesh.identity.service.IdentityProcess;
import io.meshspan.mesh.node.NodeProcess;
import java.nio.file.Path;
import java.util.List;

/**
 * Starts a process of the reference mesh: a node, or the identity service.
 *
 * <pre>{@code
 * java -jar meshspan-mesh.jar identity --nodes 5 --data DIR
 * java -jar meshspan-mesh.jar --id node-1 --nodes 5 --data DIR --identity unix:DIR/node-1.sock
 * }</pre>
 */
public final class MeshNode {
  private MeshNode() {}

  public static void main(String[] arguments) {
    System.exit(run(List.of(arguments)));
  }

  private static int run(List<String> arguments) {
    String command = arguments.isEmpty() ? "" : arguments.get(0);
    if (command.equals("warm-up") && arguments.size() == 2) {
      return ClassArchiveWarmup.run(Path.of(arguments.get(1)), System.err);
    }
    return command.equals("identity")
        ? IdentityProcess.run(
            arguments.subList(1, arguments.size()), System.in, System.out, System.err)
        : NodeProcess.run(arguments, System.in, System.out, System.err);
  }
}
