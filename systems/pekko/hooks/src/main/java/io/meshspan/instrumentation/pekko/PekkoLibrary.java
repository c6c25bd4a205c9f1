package io.meshspan.instrumentation.pekko;

import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.util.List;
import net.bytebuddy.asm.Advice;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Traces the membership of Pekko clusters. Replicated data must be wrapped in the application's
 * code, since its type changes.
 */
public final class PekkoLibrary implements LibraryHooks {
  @Override
  public String name() {
    return "Apache Pekko";
  }

  @Override
  public String markerClass() {
    return "org.apache.pekko.cluster.Cluster";
  }

  @Override
  public String root() {
    return "PekkoHooks";
  }

  @Override
  public boolean isServer() {
    return false;
  }

  @Override
  public List<Hook> hooks() {
    return List.of(Hook.required("org.apache.pekko.actor.ActorSystemImpl", "start()", Start.class));
  }

  static final class Start {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This ExtendedActorSystem system) {
      PekkoHooks.onStarted(system);
    }
  }
}
