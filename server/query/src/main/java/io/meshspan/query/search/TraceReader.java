package io.meshspan.query.search;

import io.meshspan.store.model.Trace;
import java.io.IOException;

/** Receives traces. Implementations must not hold on to them, since they can be large. */
public interface TraceReader {
  void read(Trace trace) throws IOException;
}
