package io.meshspan.mesh.node;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.mesh.autonomic.HealingAction;
import io.meshspan.mesh.autonomic.Reading;
import io.meshspan.mesh.autonomic.Reading.Quantity;
import io.meshspan.mesh.learning.LinkForecast;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The jointly trained model. It is disabled while the moving average forecasts this node's links
 * better, since links change.
 */
record ManagedModel(LinkForecast forecast) implements ManagedResource {
  @Override
  public List<Reading> read() {
    OptionalDouble loss = forecast.relativeLoss();
    return loss.isPresent()
        ? List.of(new Reading(Quantity.MODEL_LOSS, LinkForecast.MODEL, loss.getAsDouble()))
        : List.of();
  }

  @Override
  public Optional<ActionOutcome> execute(HealingAction action) {
    return switch (action.kind()) {
      case FALL_BACK -> Optional.of(ManagedResource.changed(forecast.enableModel(false)));
      case TRUST_MODEL -> Optional.of(ManagedResource.changed(forecast.enableModel(true)));
      default -> Optional.empty();
    };
  }
}
