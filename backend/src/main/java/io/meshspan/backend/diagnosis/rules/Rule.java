package io.meshspan.backend.diagnosis.rules;

import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;

/** Finds one kind of fault, or a few related ones. */
interface Rule {
  /** Receives the current spans with one name. */
  interface Handler {
    void on(Span span, Node node, long now);
  }

  /** Registers handlers by the name of their spans. */
  interface Subscriptions {
    void add(String spanName, Handler handler);
  }

  default void subscribe(Subscriptions spans) {}

  /** Takes a finding that was open in an earlier run of the backend. */
  default void restore(Report open, long now) {}

  default void onContact(Contact contact) {}

  /** Reports and ends findings. Called twice a second. */
  default void evaluate(long now) {}
}
