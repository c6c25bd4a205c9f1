package io.meshspan.instrumentation.pekko;

import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.actor.ExtensionIdProvider;

/** The Pekko extension that starts tracing. This module's reference.conf registers it. */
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
    // Pekko creates a second instance by reflection. Both must resolve to the same extension.
    return INSTANCE;
  }
}
