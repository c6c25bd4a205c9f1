package io.meshspan.agent.evidence.exit;

import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** What the report of an exit needs of the jar that runs it. The defaults suit the extension. */
public interface ExitHost {
  /** The value of a setting, by its property's name; "" if it is not set. */
  String setting(String property);

  /** Whether an orderly end is reported too. Must not block. */
  default boolean isNode() {
    return true;
  }

  /** Whether a shutdown hook closes the SDK, so that the hooks must wait for the report. */
  default boolean closesInShutdownHook() {
    return true;
  }

  /** Called before any shutdown hook if {@link #endExit} follows. Must not block. */
  default void beginExit(ProcessEnd end) {}

  /** Loads the code and opens the connection that a halt needs. Called often; must not block. */
  default void prepareHalt() {}

  /**
   * Takes the attributes of {@code runtime.exit}. Empty if an SDK must send them. May block.
   *
   * @throws IOException if the backend is unreachable
   */
  default Optional<Consumer<Attributes>> directSender(ProcessEnd end) throws IOException {
    return Optional.empty();
  }

  /** Sends the spans that have ended. May block: the exit waits only for a limited time. */
  default void endExit(ProcessEnd end) {}
}
