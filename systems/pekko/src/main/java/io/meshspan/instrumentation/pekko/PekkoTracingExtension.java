package io.meshspan.instrumentation.pekko;

import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.actor.ExtensionIdProvider;

/** The extension by which Pekko starts tracing; registered in this module's reference.conf. */
final class PekkoTracingExtension extends AbstractExtensionId<PekkoTracing>
    implements ExtensionIdProvider {
  static final PekkoTracingExtension INSTANCE = new PekkoTracingExtension();

  private PekkoTracingExtension() {}

  @Override
  public PekkoTracing createExtension(ExtendedActorSystem system) {
    return PekkoTracing.start(system);
  }

  @Override
  public ExtensionId<? extends Extension> lookup() {
    return INSTANCE; // Pekko creates another instance by reflection; both must return the same
    // extension
  }
}
