package io.meshspan.agent.standalone;

import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps a connection to the backend open until the process has an SDK, since a halt has no time to
 * resolve a name or shake hands. Sends nothing by itself. Thread-safe.
 */
final class StandbyConnection {
  private static final long SECOND = 1_000_000_000;

  /** Servers close a connection without a request, some after 10 s. */
  private static final int RENEWAL_SECONDS = 5;

  private final AtomicReference<DirectSender.Connection> open = new AtomicReference<>();

  /**
   * Starts a thread, which ends once the connection is not needed.
   *
   * @param senders returns nothing if the settings need an SDK
   */
  void start(Callable<Optional<DirectSender>> senders, BooleanSupplier isNeeded) {
    DaemonThreads.create("meshspan-standby", () -> run(senders, isNeeded)).start();
  }

  /** The connection, once; empty if none is open. */
  Optional<Consumer<Attributes>> take() {
    return Optional.ofNullable(open.getAndSet(null));
  }

  private void run(Callable<Optional<DirectSender>> senders, BooleanSupplier isNeeded) {
    try {
      Optional<DirectSender> sender = isNeeded.getAsBoolean() ? senders.call() : Optional.empty();
      if (sender.isPresent()) {
        var unused = sender.get().request(Attributes.empty()); // loads the code
      }
      for (int seconds = 0; sender.isPresent() && isNeeded.getAsBoolean(); seconds++) {
        if (seconds % RENEWAL_SECONDS == 0) {
          renew(sender.get());
        }
        DaemonThreads.park(SECOND);
      }
      replace(null);
    } catch (Throwable e) {
      // As in a sandbox. The SDK says what is wrong when it starts.
    }
  }

  private void renew(DirectSender sender) throws IOException {
    try {
      replace(sender.connect(/* awaitsResponse= */ false));
    } catch (IOException e) {
      replace(null);
    }
  }

  private void replace(DirectSender.Connection next) throws IOException {
    DirectSender.Connection last = open.getAndSet(next);
    if (last != null) {
      last.close();
    }
  }
}
