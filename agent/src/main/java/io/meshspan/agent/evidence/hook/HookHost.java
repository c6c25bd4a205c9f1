package io.meshspan.agent.evidence.hook;

import io.meshspan.api.Meshspan;
import java.util.function.Consumer;

/** What declared hooks need of the agent. Thread-safe. */
public interface HookHost {
  /** Lets a member of a cluster record a span. Does nothing while the process is no node. */
  void send(Consumer<Meshspan> span);

  /** Opens the package of a class in a named module to the agent. */
  void open(Class<?> type);

  /** Logs each distinct line once. Does not block. */
  void warn(String line);
}
