package io.meshspan.sdk.spool;

import java.util.Map;

/** Receives the spans that a spool lost before they were released. */
public interface SpoolLosses {
  /** The oldest spans were dropped to make room. */
  void madeRoom(Map<String, Integer> spansByType);

  /** Spans became unreadable after the spool was opened. */
  void damaged(Map<String, Integer> spansByType);
}
