package io.meshspan.diagnosis.incident;

import static java.util.Comparator.comparing;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.names.SpanNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Computes the fields of incidents. They follow from the findings, the registry and the settings,
 * and are never stored, so they are the same on each backend and after a restart.
 */
public final class IncidentDescriber {
  /** As many as a finding about a service has. */
  private static final int MAX_IMPACTS = 3;

  private static final Set<String> OF_ELECTIONS =
      Set.of(SpanNames.RAFT_LEADER_ELECTION, SpanNames.RAFT_PRE_VOTE, SpanNames.RAFT_STATUS);

  private static final String SYMPTOM_ONLY = " Only the symptom is known.";

  /** A quoted exception says why requests fail, unless it is a timeout. */
  private static final Pattern REASON =
      Pattern.compile("`(?![^`]*(?i:time[d ]*out))[^`]*(Exception|Error)\\b");

  private final FindingKinds kinds;
  private final RuleSettings rules;
  private final Set<Long> silenced;

  /**
   * Creates a describer for the settings and silences in force.
   *
   * @param silenced ids of findings; they do not raise the severity of an incident that alerts
   */
  public IncidentDescriber(FindingKinds builtIn, RuleSettings rules, Set<Long> silenced) {
    this.kinds = builtIn.with(rules.ownKinds());
    this.rules = rules;
    this.silenced = silenced;
  }

  /** Describes the incidents of these findings, oldest first, by the id of their root. */
  public Map<Long, IncidentFields> byRoot(List<Finding> findings) {
    Map<Long, IncidentFields> all = new LinkedHashMap<>();
    Incident.of(findings).forEach(each -> all.put(each.root().id(), describe(each)));
    return all;
  }

  public IncidentFields describe(Incident incident) {
    Finding root = incident.root();
    FindingKind kind = kindOf(root);
    boolean hasCulprit = root.notes(Note.Type.CAUSE).findAny().isPresent();
    boolean isSymptomOnly =
        kind.role() == Role.HARM && !hasCulprit && !REASON.matcher(incident.rootCause()).find();
    Optional<Note.Advice> advice =
        root.notes(Note.Type.CAUSE).flatMap(it -> it.advice().stream()).findFirst();
    // A custom kind keeps its own title and next step.
    boolean isBuiltIn = FindingKinds.ofBuild().byName().containsKey(kind.name());
    boolean hidesSymptom =
        kind.role() == Role.HARM && !incident.rootCause().equals(root.report().sentence());
    Comparator<Finding> relevance =
        comparing((Finding each) -> each.id() == root.id())
            .thenComparing(this::severityOf)
            .thenComparing(Finding::isOpen);
    List<Finding> ranked =
        incident.current(incident.decisive()).sorted(relevance.reversed()).toList();
    FindingNames names = new FindingNames(root.report());
    String nextStep = nextStep(root, names);
    return new IncidentFields(
        incident,
        advice
            .filter(any -> isBuiltIn)
            .map(it -> Texts.shortened(it.title(), FindingNames.MAX_TITLE))
            .orElseGet(() -> names.title(titleOf(root.report()))),
        ranked.stream()
            .max(
                comparing((Finding each) -> !silenced.contains(each.id()))
                    .thenComparing(this::severityOf))
            .map(this::severityOf)
            .orElseGet(() -> severityOf(root)),
        incident.rootCause() + (isSymptomOnly ? SYMPTOM_ONLY : ""),
        isSymptomOnly,
        withEvent(
            impactNotes(ranked)
                .or(() -> worstHarm(ranked, root))
                .orElse(hidesSymptom ? root.report().sentence() : ""),
            ranked),
        advice
            .filter(any -> isBuiltIn || nextStep.isEmpty())
            .map(Note.Advice::nextStep)
            .orElse(nextStep),
        names.command(),
        ranked.stream().flatMap(each -> runbookOf(each.report()).stream()).findFirst().orElse(""),
        incident.findings().stream().anyMatch(this::hasDiagram));
  }

  private boolean hasDiagram(Finding finding) {
    return !kindOf(finding).invariants().isEmpty()
        || finding.notes(Note.Type.IMPACT).anyMatch(Note::isEvent)
        || kindOf(finding).evidence().stream().anyMatch(it -> OF_ELECTIONS.contains(it.span()));
  }

  /** The title of what alerts in an incident, which may not be its root. Empty if nothing does. */
  public Optional<String> alertTitle(IncidentFields fields) {
    Finding root = fields.incident().root();
    return fields.incident().findings().stream()
        .filter(each -> each.isOpen() && !each.report().isHint() && !silenced.contains(each.id()))
        .max(comparing(this::severityOf))
        .map(
            each ->
                silenced.contains(root.id())
                    ? new FindingNames(each.report()).title(titleOf(each.report()))
                    : fields.title());
  }

  /** The title of a finding's kind. One that was stored may have none, or an outdated one. */
  private String titleOf(FindingReport report) {
    FindingKind kind = kinds.byName().get(report.kind());
    return kind == null ? report.title() : kind.title();
  }

  public FindingKind kindOf(Finding finding) {
    return kinds.get(finding.report().kind());
  }

  /** The severity of one finding by itself. */
  public Severity severityOf(Finding finding) {
    if (finding.report().isHint()) {
      return Severity.INFO;
    }
    boolean isFailing = finding.notes(Note.Type.IMPACT).anyMatch(Note::isFailure);
    return rules
        .severity(finding.report().findingKey())
        .orElse(isFailing ? Severity.CRITICAL : kindOf(finding).severity());
  }

  /** Failures come first. Several findings may have the same note, with older figures. */
  private static Optional<String> impactNotes(List<Finding> ranked) {
    Map<String, Note> byGist = new LinkedHashMap<>();
    ranked.stream()
        .flatMap(each -> each.notes(Note.Type.IMPACT))
        .filter(each -> !each.isEvent())
        .forEach(each -> byGist.putIfAbsent(each.gist(), each));
    String text =
        byGist.values().stream()
            .sorted(comparing(each -> !each.isFailure()))
            .limit(MAX_IMPACTS)
            .map(Note::sentence)
            .collect(Collectors.joining(" "));
    return Optional.of(text).filter(each -> !each.isEmpty());
  }

  /** An event follows the harm, which it must not hide. */
  private static String withEvent(String harm, List<Finding> ranked) {
    return ranked.stream()
        .flatMap(each -> each.notes(Note.Type.IMPACT))
        .filter(Note::isEvent)
        .map(each -> (harm + " " + each.sentence()).strip())
        .findFirst()
        .orElse(harm);
  }

  private Optional<String> worstHarm(List<Finding> ranked, Finding root) {
    return ranked.stream()
        .filter(each -> each.cause().isPresent() && each.id() != root.id())
        .filter(each -> kindOf(each).role() == Role.HARM)
        .map(each -> each.report().sentence())
        .findFirst();
  }

  private String nextStep(Finding root, FindingNames names) {
    FindingKind kind = kindOf(root);
    String check = kinds.checkOf(root.report());
    // An operator's kind copies its advice into a note, which must not hide its next step.
    if (!check.equals(kind.check())) {
      return check;
    }
    return kind.next().isEmpty() ? check : names.inText(kind.next());
  }

  private Optional<String> runbookOf(FindingReport report) {
    return rules.runbook(report.findingKey()).map(new FindingNames(report)::inUrl);
  }
}
