package io.meshspan.diagnosis.detect;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.diagnosis.topology.contact.Contact;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Span;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Detects one kind of fault, or a few related ones. {@code Rules} registers all rules. */
public interface Rule {
  /** Receives each span on arrival. */
  interface Handler {
    void on(Span span, Node node, long now);
  }

  /** The spans that a rule can subscribe to. A span is typed if the registry declares its name. */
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
    void addServerSpans(Consumer<ChildSpan> handler);
  }

  default void subscribe(Subscriptions spans) {}

  /** Restores a finding that was open in an earlier run of the backend. */
  default void restore(FindingReport open, long now) {}

  /** Takes the present level as the baseline, if an operator has accepted one of its findings. */
  default void accept(FindingReport accepted, long now) {}

  /** Restores what was accepted in an earlier run, if no stored baseline has it. */
  default void restoreAccepted(FindingReport accepted, long now) {}

  /**
   * Returns true if the rule compares nodes with each other. Such a rule is not evaluated while
   * spans are delayed, because it would blame the wrong nodes.
   */
  default boolean comparesNodes() {
    return false;
  }

  /** Reports faults, and answers for its open findings. Called twice a second. */
  default void evaluate(long now) {}

  /** Called once after the last span of a recording, when no late span can follow. */
  default void finish(long now) {}

  /** What keeps it from firing, and has a sentence of its own. */
  default Stream<BlindSpot> blindSpots() {
    return Stream.empty();
  }
}
