package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import org.apache.pekko.actor.ExtendedActorSystem;

/** Called by Pekko's instrumented classes. */
public final class PekkoHooks {
  private PekkoHooks() {}

  /** Traces the membership of a system, unless the application has the library itself. */
  public static void onStarted(ExtendedActorSystem system) {
    PekkoErrorGuard guard = new PekkoErrorGuard();
    guard.run(
        () -> {
          if (!hasLibrary(system)) {
            String nodeId = MembershipTracing.defaultNodeId(system);
            MembershipTracing.start(system, Meshspan.global(), nodeId, guard);
          }
        });
  }

  /** Compares the simple name, since the build relocates package names in constants. */
  private static boolean hasLibrary(ExtendedActorSystem system) {
    return system.settings().config().getStringList("pekko.library-extensions").stream()
        .anyMatch(name -> name.endsWith(".PekkoTracingExtension"));
  }
}
