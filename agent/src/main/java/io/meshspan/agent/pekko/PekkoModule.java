package io.meshspan.agent.pekko;

import io.meshspan.agent.library.Hook;
import io.meshspan.agent.library.LibraryModule;
import io.meshspan.instrumentation.pekko.PekkoHooks;
import java.util.List;
import net.bytebuddy.asm.Advice;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Traces the membership of Pekko clusters. Replicated data must be wrapped in the application's
 * code, since its type changes.
 */
public final class PekkoModule extends LibraryModule {
  /** For the entry class, which calls it by reflection. */
  public PekkoModule() {
    super(
        new Library("Apache Pekko", "org.apache.pekko.cluster.Cluster", "PekkoHooks"),
        "meshspan-pekko",
        "meshspan");
  }

  @Override
  protected List<Hook> hooks() {
    return List.of(Hook.required("org.apache.pekko.actor.ActorSystemImpl", "start()", Start.class));
  }

  static final class Start {
    private Start() {}

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This ExtendedActorSystem system) {
      PekkoHooks.onStarted(system);
    }
  }
}
