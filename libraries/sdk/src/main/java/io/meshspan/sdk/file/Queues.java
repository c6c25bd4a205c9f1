package io.meshspan.sdk.file;

import io.meshspan.sdk.export.Target;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.List;

/** Starts the export queues of an SDK. */
public interface Queues {
  /** Starts queues for these exporters. */
  SpanProcessor start(List<Target> targets, ConfigProperties settings);

  /** Called with the number of spans dropped by tail sampling. */
  void notKept(long spans);
}
