package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.store.StoreUnavailableException;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** State in a shared document. A write that fails is buffered until {@link #flush} succeeds. */
final class BufferedState implements StateStore {
  private static final Logger LOG = LoggerFactory.getLogger(BufferedState.class);

  private final String key;
  private final Optional<JsonNode> stored;
  private final Consumer<String> writer;
  private Optional<String> unwritten = Optional.empty();

  /**
   * @param writer may throw {@link StoreUnavailableException}
   */
  BufferedState(String key, Optional<JsonNode> stored, Consumer<String> writer) {
    this.key = key;
    this.stored = stored;
    this.writer = writer;
  }

  @Override
  public <T> Optional<T> read(Function<JsonNode, T> parser) {
    try {
      return stored.map(parser);
    } catch (IllegalArgumentException | DateTimeException e) {
      LOG.warn("The shared document {} is damaged; starting without it", key);
      return Optional.empty();
    }
  }

  @Override
  public synchronized void write(ObjectNode fields) {
    unwritten = Optional.of(JsonDocuments.text(fields));
    flush();
  }

  /** Retries the last write if it failed. */
  synchronized void flush() {
    try {
      unwritten.ifPresent(writer);
      unwritten = Optional.empty();
    } catch (StoreUnavailableException e) {
      LOG.debug("Cannot write the shared document {} yet: {}", key, e.getMessage());
    }
  }
}
