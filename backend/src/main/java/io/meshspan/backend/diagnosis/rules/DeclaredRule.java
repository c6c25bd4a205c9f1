package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.Evidence;
import io.meshspan.backend.diagnosis.finding.FindingKind;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Attribute;
import io.meshspan.store.Event;
import io.meshspan.store.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports spans that the registry declares as a fault, by a value or an event. */
final class DeclaredRule implements Rule {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");
  private static final Pattern WHOLE = Pattern.compile("^(-?\\d+)\\.0$");
  private static final int MAX_SUBJECT = 200;
  private static final int MAX_REPORTS = 1_000;

  private final Nodes nodes;
  private final FindingLog log;
  private final FindingKind kind;
  private final Evidence evidence;

  /** The subjects since the last evaluation; one report of each is enough. */
  private final Set<String> reported = new HashSet<>();

  DeclaredRule(Nodes nodes, FindingLog log, FindingKind kind, Evidence evidence) {
    this.nodes = nodes;
    this.log = log;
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
    String subject = subject(attributes, node);
    if (subject.isEmpty() || subject.length() > MAX_SUBJECT) {
      return; // a guess could accuse a healthy node
    }
    if (reported.size() >= MAX_REPORTS || !reported.add(subject)) {
      return;
    }
    String sentence =
        fill(kind.sentence(), key -> key.equals("subject") ? subject : value(attributes, key));
    long since = now - Math.min(span.durationNanos(), 60 * SECOND);
    log.report(
        new Report(
            kind.name(),
            List.of(subject),
            since,
            Confidence.CERTAIN,
            sentence,
            List.of(span.traceId())),
        now);
  }

  @Override
  public void evaluate(long now) {
    reported.clear();
  }

  private String subject(List<Attribute> attributes, Node reporter) {
    if (evidence.about().isEmpty() || evidence.about().equals(Report.MESH)) {
      return evidence.about().isEmpty() ? reporter.name : Report.MESH;
    }
    String name = Attributes.text(attributes, evidence.about());
    return nodes.find(name).map(node -> node.name).orElse(name);
  }

  private static String value(List<Attribute> attributes, String key) {
    String text = Attributes.text(attributes, key);
    return text.isEmpty() ? "?" : WHOLE.matcher(text).replaceFirst("$1");
  }

  /** Replaces the placeholders of a declared sentence. */
  static String fill(String sentence, Function<String, String> values) {
    return PLACEHOLDER
        .matcher(sentence)
        .replaceAll(each -> Matcher.quoteReplacement(values.apply(each.group(1))));
  }
}
