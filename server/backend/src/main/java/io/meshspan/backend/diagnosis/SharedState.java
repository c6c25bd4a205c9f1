package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.state.StateStore;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * State in a shared document that is read anew each time. The later write wins. Both methods throw
 * {@link io.meshspan.store.StoreUnavailableException} as the store does.
 */
record SharedState(String key, JsonDocuments documents, Scheduler scheduler) implements StateStore {
  private static final Duration RETENTION = Duration.ofDays(3_650);

  @Override
  public <T> Optional<T> read(Function<JsonNode, T> parser) {
    return documents.read(key, parser);
  }

  @Override
  public void write(ObjectNode fields) {
    documents.write(key, scheduler.now(), JsonDocuments.text(fields), RETENTION);
  }
}
