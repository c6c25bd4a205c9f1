package io.meshspan.diagram;

/** A row before it is selected and ordered. Compared by identity. */
final class Step {
  final DiagramSpan span;

  /** The span that has sent its message; its own span otherwise. */
  DiagramSpan sender;

  Diagram.RowType type;
  String kind;
  String text;

  /** Both are its node, unless it is a message. {@code to} is "" if the receiver is unknown. */
  String from;

  String to;

  /** By the clock of its span's node, until {@link Clocks} corrects it. */
  long at;

  long sentAt;

  /** For a state, what it is about. */
  String subject = "";

  /** How many equal steps it stands for, and the time of the last. */
  int count = 1;

  long lastAt;
  boolean isConflict;

  Step(DiagramSpan span, Diagram.RowType type, String kind, String text) {
    this.span = span;
    this.type = type;
    this.kind = kind;
    this.text = text;
    sender = span;
    from = span.node();
    to = from;
    at = span.start();
  }

  boolean isOfProcess() {
    return type == Diagram.RowType.LIFECYCLE || DiagramSpan.isLifecycle(span.name());
  }

  /** Whether it shows how a node is, rather than what it does. */
  boolean isContext() {
    return type == Diagram.RowType.STATE || type == Diagram.RowType.LIFECYCLE;
  }
}
