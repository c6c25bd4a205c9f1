package io.meshspan.cli.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** Writes a file of traces, which is complete after {@link #finish}. */
interface TraceFile extends Closeable {
  /** Adds the traces of an API response. Returns false if it contains none. */
  boolean add(InputStream response) throws IOException;

  /**
   * Adds OTLP JSON with a trace on each line. Only for formats that {@link
   * ExportFormat#isStreamed}.
   */
  default boolean addLines(InputStream lines) throws IOException {
    return add(lines);
  }

  void finish() throws IOException;
}
