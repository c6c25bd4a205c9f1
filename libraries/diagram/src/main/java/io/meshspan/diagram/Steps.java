package io.meshspan.diagram;

import io.meshspan.diagram.Diagram.RowType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives messages and actions from spans. {@link NodeSteps} has the other rows. */
final class Steps {
  /** A shorter action is a moment. */
  private static final long NOTABLE_NANOS = 1_000_000;

  private static final Pattern NO_ANSWER =
      Pattern.compile("unreachable|unanswered|unknown|timed?_?out");

  private final Map<DiagramSpan.Id, DiagramSpan> spans;
  private final Labels labels;
  private final boolean isComplete;
  private final Set<DiagramSpan.Id> parents = new HashSet<>();
  private final Set<DiagramSpan.Id> received = new HashSet<>();

  /** The names of the sending spans whose receipts are recorded at all. */
  private final Set<String> withReceipts = new HashSet<>();

  private final Set<List<String>> nodesOfTraces = new HashSet<>();

  /** The traces with a span whose parent has not ended, or is missing. */
  private final Set<String> openTraces = new HashSet<>();

  /** A message that was sent after this may still be on its way. */
  private final long settledAt;

  /**
   * @param isComplete whether no span is missing, so that a message without a receipt is lost
   */
  Steps(Map<DiagramSpan.Id, DiagramSpan> spans, Labels labels, boolean isComplete) {
    this.spans = spans;
    this.labels = labels;
    this.isComplete = isComplete;
    long end = 0;
    long longestDelay = 0;
    for (DiagramSpan span : spans.values()) {
      span.parent().ifPresent(parents::add);
      nodesOfTraces.add(List.of(span.id().trace(), span.node()));
      span.parent()
          .filter(it -> !spans.containsKey(it))
          .ifPresent(it -> openTraces.add(it.trace()));
      end = Math.max(end, span.start());
      for (DiagramSpan sender : senderOf(span, spans).stream().toList()) {
        received.add(sender.id());
        withReceipts.add(sender.name());
        longestDelay =
            Math.max(
                longestDelay,
                sender.kind() == DiagramSpan.Kind.OTHER ? 0 : span.start() - sender.start());
      }
    }
    settledAt = end - longestDelay;
  }

  /** Its parent, if that is on another node. */
  static Optional<DiagramSpan> senderOf(DiagramSpan span, Map<DiagramSpan.Id, DiagramSpan> spans) {
    return span.parent().map(spans::get).filter(it -> !it.node().equals(span.node()));
  }

  /**
   * @param isKept whether it needs a row even if its receipts have one
   */
  Stream<Step> of(DiagramSpan span, boolean isKept) {
    Optional<DiagramSpan> sender = senderOf(span, spans);
    boolean isSend = span.kind() != DiagramSpan.Kind.OTHER;
    List<Step> steps = new ArrayList<>();
    if (sender.isPresent()) {
      steps.add(receipt(sender.get(), span));
    }
    if (isSend
        && !received.contains(span.id())
        && (withReceipts.contains(span.name()) || !parents.contains(span.id()))) {
      steps.add(withoutReceipt(span, isKept));
    } else if (sender.isEmpty() && (isKept || !isSend || !received.contains(span.id()))) {
      steps.add(step(span, RowType.ACTION, span.attributes(), span.node()));
    }
    span.events().stream()
        .filter(it -> Labels.isTyped(it.name()))
        .forEach(it -> ofEvent(span, it).ifPresent(steps::add));
    return steps.stream();
  }

  private Step receipt(DiagramSpan sender, DiagramSpan span) {
    Map<String, String> sent = sender.name().equals(span.name()) ? sender.attributes() : Map.of();
    Map<String, String> attributes = new HashMap<>(sent);
    attributes.putAll(span.attributes());
    Step step = step(span, RowType.MESSAGE, attributes, sender.node());
    step.from = sender.node();
    step.sender = sender;
    // The answer may have been lost.
    Map<String, String> outcomes = new HashMap<>(sent);
    outcomes
        .entrySet()
        .removeIf(
            it ->
                !it.getKey().endsWith("outcome")
                    || it.getValue().equals(attributes.get(it.getKey())));
    String seen = labels.describe(span.name(), outcomes, Set.of());
    if (seen.isEmpty() && sender.kind() != DiagramSpan.Kind.OTHER && span.error().isEmpty()) {
      seen = errorOf(sender);
    }
    step.text += seen.isEmpty() ? "" : "; at the sender: " + seen;
    return step;
  }

  private Step withoutReceipt(DiagramSpan span, boolean isKept) {
    String peer = labels.peerOf(span.node(), span.attributes());
    boolean isUnanswered =
        span.error().isPresent()
            || span.attributes().entrySet().stream()
                .anyMatch(
                    it ->
                        it.getKey().endsWith("outcome")
                            && NO_ANSWER.matcher(it.getValue()).matches());
    boolean isLost =
        isComplete && span.start() < settledAt && !openTraces.contains(span.id().trace());
    // A call that violates an invariant has had an answer.
    boolean isAnswered = isKept && span.kind() == DiagramSpan.Kind.CLIENT && !isUnanswered;
    RowType type =
        withReceipts.contains(span.name()) && !isAnswered
            ? isLost ? RowType.LOST : RowType.UNCONFIRMED
            : peer.isEmpty()
                ? RowType.ACTION
                : isUnanswered ? RowType.UNCONFIRMED : RowType.MESSAGE;
    Step step = step(span, type, span.attributes(), peer);
    step.to = type == RowType.ACTION ? span.node() : peer;
    return step;
  }

  /** An event that names its {@code peer} is an answer, unless the peer's own spans show that. */
  private Optional<Step> ofEvent(DiagramSpan span, DiagramSpan.Event event) {
    Optional<String> peer =
        Optional.of(labels.peerOf(span.node(), event.attributes()))
            .filter(
                it ->
                    !it.isEmpty()
                        && event.attributes().keySet().stream()
                            .anyMatch(key -> key.endsWith(".peer")));
    if (peer.filter(it -> nodesOfTraces.contains(List.of(span.id().trace(), it))).isPresent()) {
      return Optional.empty();
    }
    String kind = Labels.kindOf(event.name(), Map.of());
    String details =
        labels.describe(event.name(), event.attributes(), Set.of(peer.orElse(span.node())));
    Step step =
        new Step(
            span, peer.isPresent() ? RowType.MESSAGE : RowType.ACTION, kind, joined(kind, details));
    step.from = peer.orElse(span.node());
    step.at = Math.max(span.start(), Math.min(event.at(), span.end() - 1));
    return Optional.of(step);
  }

  private Step step(DiagramSpan span, RowType type, Map<String, String> attributes, String peer) {
    String kind = Labels.kindOf(span.name(), attributes);
    String details =
        labels.describe(
            span.name(),
            attributes,
            Set.copyOf(List.of(span.node(), peer.isEmpty() ? span.node() : peer)));
    long nanos = span.end() - span.start();
    String text =
        joined(kind, details)
            + (span.error().isPresent() ? "; " + errorOf(span) : "")
            + (nanos >= NOTABLE_NANOS && (type == RowType.ACTION || !Labels.isTyped(span.name()))
                ? " (for " + Labels.duration(nanos) + ")"
                : "");
    return new Step(span, type, kind, text);
  }

  private static String errorOf(DiagramSpan span) {
    return span.error().map(it -> joined("failed", Labels.line(it, 100))).orElse("");
  }

  static String joined(String kind, String details) {
    return details.isEmpty() ? kind : kind + ": " + details;
  }
}
