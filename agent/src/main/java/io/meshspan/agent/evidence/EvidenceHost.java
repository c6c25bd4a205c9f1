package io.meshspan.agent.evidence;

import io.meshspan.agent.evidence.exit.ExitHost;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What {@link Evidence} needs of the jar that runs it. Thread-safe. */
public interface EvidenceHost extends ExitHost {
  /** Why a process that has no SDK may need one. */
  enum Urgency {
    ROUTINE,
    /** It has a deadlock, or a lasting stall. */
    STALLED,
    /** It ends with a failure, so it cannot wait to become a node. */
    FAILED
  }

  /**
   * Whether privacy is strict. The SDK enforces it; this only avoids reports that it would spoil.
   */
  default boolean isStrict() {
    return setting("meshspan.privacy").equalsIgnoreCase("strict");
  }

  /** The span that is current on the calling thread of the application; invalid if none is. */
  SpanContext currentSpan();

  /** Where reports go now; empty while they must wait. May start an SDK. Called once a second. */
  Optional<EvidenceChannel> channel(Urgency urgency);

  /** Tells that a declared hook has a span, so the process is a server. Must not block. */
  default void onDeclaredSpan() {}

  /** Shows the listener what all of its SDKs export. */
  default void onExport(Consumer<List<SpanData>> listener) {}

  /** Whether the server is configured to store its data there. Known before it sends a span. */
  default boolean isDataDirectory(String path) {
    return false;
  }

  /** The time between statuses that are no heartbeat; 0 while none is wanted. */
  default int statusSeconds() {
    return 30;
  }

  /** Whether there will never be a channel again. */
  default boolean isClosed() {
    return false;
  }

  void warn(String message, Throwable failure);

  /** Logs what is worth knowing, but no fault. */
  void inform(String message);
}
