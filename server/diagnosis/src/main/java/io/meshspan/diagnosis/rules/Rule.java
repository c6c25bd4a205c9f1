package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.contact.Child;
import io.meshspan.diagnosis.contact.Contact;
import io.meshspan.diagnosis.finding.Report;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.store.model.Span;
import java.util.function.Consumer;

/** Finds one kind of fault, or a few related ones. */
interface Rule {
  /** Receives current spans. */
  interface Handler {
    void on(Span span, Node node, long now);
  }

  /** Registers what a rule reads. */
  interface Subscriptions {
    /** Typed spans with one name. */
    void add(String spanName, Handler handler);

    /** Server spans that are not typed. */
    void addRequests(Handler handler);

    /** All spans that are not typed. */
    void addUntyped(Handler handler);

    /** All typed spans. */
    void addTyped(Handler handler);

    void addContacts(Consumer<Contact> handler);

    /** Server spans whose client span has arrived. */
    void addAnswers(Consumer<Child> handler);
  }

  default void subscribe(Subscriptions spans) {}

  /** Takes a finding that was open in an earlier run of the backend. */
  default void restore(Report open, long now) {}

  /**
   * Whether it weighs the spans of some nodes against those of others. It is then not evaluated
   * while spans are held up, as it would blame the wrong ones.
   */
  default boolean comparesNodes() {
    return false;
  }

  /** Reports and ends findings. Called twice a second. */
  default void evaluate(long now) {}
}
