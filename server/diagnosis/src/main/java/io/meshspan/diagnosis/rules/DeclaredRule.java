package io.meshspan.diagnosis.rules;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports spans that the registry declares as a fault, by a value or an event. */
final class DeclaredRule implements Rule {
  private static final Pattern WHOLE = Pattern.compile("^(-?\\d+)\\.0$");
  private static final int MAX_SUBJECT = 200;
  private static final int MAX_REPORTS = 1_000;

  private final Nodes nodes;
  private final Reporter reporter;
  private final FindingKind kind;
  private final Evidence evidence;

  /** The findings reported since the last evaluation. One report of each is enough. */
  private final Set<FindingKey> reported = new HashSet<>();

  DeclaredRule(Nodes nodes, Reporter reporter, FindingKind kind, Evidence evidence) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.kind = kind;
    this.evidence = evidence;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(evidence.span(), this::onSpan);
  }

  private void onSpan(Span span, Node node, long now) {
    if (!evidence.hasKindOf(span)) {
      return;
    }
    if (!evidence.event().isEmpty()) {
      for (Event event : span.events()) {
        if (event.name().equals(evidence.event())) {
          report(span, event.attributes(), node, now);
        }
      }
    } else if (evidence.above().isPresent()
        ? Attributes.number(span, evidence.attribute()) > evidence.above().getAsDouble()
        : Attributes.text(span, evidence.attribute()).equals(evidence.is())) {
      report(span, List.of(), node, now);
    }
  }

  private void report(Span span, List<Attribute> ofEvent, Node node, long now) {
    List<Attribute> attributes =
        ofEvent.isEmpty()
            ? span.attributes()
            : Stream.concat(ofEvent.stream(), span.attributes().stream()).toList();
    Subject subject = subject(attributes, node);
    if (subject.text().isEmpty() || subject.text().length() > MAX_SUBJECT) {
      return; // guessing the subject could blame a healthy node
    }
    FindingKey findingKey = FindingKey.of(node.mesh(), kind.name(), subject);
    if (reported.size() >= MAX_REPORTS || !reported.add(findingKey)) {
      return;
    }
    long end = span.endEpochNanos();
    reporter.report(
        new Detection(
            findingKey,
            Confidence.CERTAIN,
            end - Math.min(span.durationNanos(), MINUTE),
            end,
            new Statement(
                kind.sentence(),
                key -> key.equals("subject") ? subject.text() : value(attributes, key)),
            List.of(SpanRef.of(span, node.name()))),
        now);
  }

  @Override
  public void evaluate(long now) {
    reported.clear();
  }

  private Subject subject(List<Attribute> attributes, Node sender) {
    if (evidence.about().isEmpty() || evidence.about().equals(Subject.Whole.MESH.text())) {
      return evidence.about().isEmpty() ? sender.subject() : Subject.Whole.MESH;
    }
    String name = Attributes.text(attributes, evidence.about());
    return nodes
        .find(sender, name)
        .map(Node::subject)
        .orElseGet(() -> new Subject.OfNode(name, true));
  }

  private static String value(List<Attribute> attributes, String key) {
    String text = Attributes.text(attributes, key);
    return text.isEmpty() ? "?" : WHOLE.matcher(text).replaceFirst("$1");
  }
}
