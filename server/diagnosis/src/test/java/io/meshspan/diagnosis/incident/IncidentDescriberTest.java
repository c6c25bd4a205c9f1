package io.meshspan.diagnosis.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IncidentDescriberTest {
  private static final FindingKinds KINDS = FindingKinds.ofBuild();
  private static final Subject BROKER = new Subject.OfNode("kafka-1", true);
  private static final Subject BILLING = new Subject.OfConsumerGroup("billing");
  private static final Subject WEB = new Subject.OfService("web");
  private static final String OWN_KIND =
      """
      rules:
        - kind: full-outbox
          sentence: Full.
          check: Look around.
          next: Drain {subject} in {cluster} with `drain {subject}`.
          role: harm
          severity: critical
          evidence: {span: poll}
      """;

  private final List<Draft> drafts = new ArrayList<>();
  private MeshId mesh = new MeshId("prod/kafka-q1Sh");

  /** An open alert. The first one is the cause of the others. */
  private final class Draft {
    final long id = drafts.size() + 1L;
    final FindingKey key;
    final List<Note> notes = new ArrayList<>();
    Confidence confidence = Confidence.LIKELY;
    OptionalLong cause = id == 1 ? OptionalLong.empty() : OptionalLong.of(1);
    OptionalLong until = OptionalLong.empty();
    OptionalLong noDataSince = OptionalLong.empty();

    Draft(FindingKey key) {
      this.key = key;
    }

    /** As another backend, or the next run, reads it. */
    Finding stored() {
      FindingReport report =
          new FindingReport(
              key, false, "", 0, confidence, "Finding " + id + ".", List.of(), notes, List.of());
      return FindingJson.read(
          FindingJson.write(
              new Finding(
                  id,
                  report,
                  0,
                  FindingState.of(until, noDataSince, "", false),
                  1,
                  cause,
                  List.of())));
    }
  }

  private Draft add(String kind, Subject... subjects) {
    Draft draft = new Draft(new FindingKey(mesh, kind, List.of(subjects)));
    drafts.add(draft);
    return draft;
  }

  private Incident incident() {
    return Incident.of(drafts.stream().map(Draft::stored).toList()).get(0);
  }

  private IncidentFields fields(String settings) {
    SettingsParser parser = new SettingsParser(FindingKinds.ofBuild());
    return new IncidentDescriber(KINDS, parser.parse(settings).rules(), Set.of())
        .describe(incident());
  }

  private IncidentFields fields() {
    return fields("");
  }

  @Test
  void theTitleSaysWhatAndWhere() {
    add("stuck-consumer", BILLING);

    assertThat(fields().title()).isEqualTo(KINDS.get("stuck-consumer").title() + ": billing");
  }

  @Test
  void aTitleCountsTheSubjectsThatDoNotFit() {
    add(
        "partition",
        IntStream.range(0, 30)
            .mapToObj(i -> new Subject.OfNode("node-" + i, true))
            .toArray(Subject[]::new));

    assertThat(fields().title()).endsWith(": node-0 and 29 more");
  }

  @Test
  void theSeverityIsThatOfTheWorstAlertWhichIsAlsoTheImpact() {
    add("kill", BROKER);
    add("out-of-sync", BROKER);
    Draft offline = add("offline-partitions", Subject.Whole.MESH);
    assertThat(fields().severity()).isEqualTo(Severity.CRITICAL);
    assertThat(fields().impact()).isEqualTo("Finding 3.");

    offline.confidence = Confidence.POSSIBLE;
    assertThat(fields().severity()).isEqualTo(Severity.WARNING);
    assertThat(fields().impact()).isEqualTo("Finding 2.");

    drafts.forEach(each -> each.confidence = Confidence.POSSIBLE);
    assertThat(fields().severity()).isEqualTo(Severity.INFO);
  }

  @Test
  void failingClientsAreCriticalAndLeadTheImpact() {
    add("slow-dependency", new Subject.OfDependency("db"))
        .notes
        .add(new Note(Note.Type.IMPACT, "9 % are slow."));
    Draft affected = add("affected-service", WEB);
    affected.notes.add(new Note(Note.Type.IMPACT, "8 % are slow."));
    assertThat(fields().severity()).isEqualTo(Severity.WARNING);

    affected.notes.add(new Note(Note.Type.IMPACT, "5 % fail.", Optional.empty(), true));
    assertThat(fields().severity()).isEqualTo(Severity.CRITICAL);
    assertThat(fields().impact()).isEqualTo("5 % fail. 9 % are slow.");
  }

  @Test
  void anOpenHintNeitherProlongsNorLeadsAnIncidentWhoseAlertsHaveEnded() {
    add("slow-disk", BROKER).until = OptionalLong.of(5_000_000);
    Draft hint = add("slow-disk", BROKER);
    hint.confidence = Confidence.POSSIBLE;
    hint.cause = OptionalLong.empty();

    assertThat(incident().state()).isEqualTo(Incident.State.RESOLVED);
    assertThat(incident().until()).hasValue(5_000_000);
    assertThat(incident().root().id()).isEqualTo(1);
  }

  @Test
  void silenceIsNoRecovery() {
    Draft root = add("slow-disk", BROKER);
    Draft consequence = add("out-of-sync", BROKER);
    root.noDataSince = OptionalLong.of(0);
    assertThat(incident().state()).isEqualTo(Incident.State.OPEN);

    consequence.until = OptionalLong.of(1_000_000);
    assertThat(incident().state()).isEqualTo(Incident.State.NO_DATA);
    assertThat(incident().until()).isEmpty();

    root.until = OptionalLong.of(2_000_000);
    assertThat(incident().state()).isEqualTo(Incident.State.NO_DATA);
  }

  @Test
  void aConsequenceThatClosedWithoutDataLeavesItsIncidentUnproven() {
    add("slow-disk", BROKER).until = OptionalLong.of(3_000_000);
    Draft consequence = add("out-of-sync", BROKER);
    consequence.noDataSince = OptionalLong.of(0);
    consequence.until = OptionalLong.of(1_000_000);

    assertThat(incident().state()).isEqualTo(Incident.State.NO_DATA);
  }

  @Test
  void aSymptomSaysSoUntilACulpritTakesItsPlace() {
    Draft root = add("slow-service", WEB);
    assertThat(fields().rootCause()).isEqualTo("Finding 1. Only the symptom is known.");
    assertThat(fields().isSymptomOnly()).isTrue();
    assertThat(fields().impact()).isEmpty();

    root.notes.add(new Note(Note.Type.CAUSE, "An export holds all threads."));
    assertThat(fields().rootCause()).isEqualTo("An export holds all threads.");
    assertThat(fields().isSymptomOnly()).isFalse();
    assertThat(fields().impact()).isEqualTo("Finding 1.");

    root.notes.add(new Note(Note.Type.CHECK, "Stop the export."));
    assertThat(fields().nextStep()).isEqualTo("Stop the export.");
  }

  @Test
  void aCauseMayBringItsOwnTitleAndNextStep() {
    Note.Advice advice = new Note.Advice("Thread pool exhausted: web", "Stop the export.");
    add("slow-service", WEB)
        .notes
        .add(new Note(Note.Type.CAUSE, "An export.", Optional.empty(), false, Optional.of(advice)));

    assertThat(fields().title()).isEqualTo(advice.title());
    assertThat(fields().nextStep()).isEqualTo(advice.nextStep());
  }

  @Test
  void everyKindHasANextStepWithoutPlaceholdersLeft() {
    for (String kind : KINDS.byName().keySet()) {
      drafts.clear();
      add(kind, BROKER);

      assertThat(fields().nextStep()).as(kind).isNotBlank();
      assertThat(fields().nextStep() + fields().command()).as(kind).doesNotContain("{", "}");
    }
  }

  @Test
  void anOperatorsKindHasItsOwnSeverityRoleAndNextStep() {
    add("full-outbox", new Subject.OfResource("my outbox"))
        .notes
        .add(new Note(Note.Type.CHECK, "Look around."));

    IncidentFields fields = fields(OWN_KIND);
    assertThat(fields.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(fields.isSymptomOnly()).isTrue();
    assertThat(fields.nextStep())
        .isEqualTo("Drain my outbox in prod/kafka-q1Sh with `drain 'my outbox'`.");
    assertThat(fields().nextStep()).as("once the rule is gone").isEqualTo("Look around.");
  }

  @Test
  void theMoreSpecificSettingOverridesTheSeverity() {
    add("stuck-consumer", BILLING);
    String settings =
        "rules: [{kind: stuck-consumer, subjects: SUBJECT, severity: warning}, {kind: '*', severity: info}]";

    assertThat(fields(settings.replace("SUBJECT", "bill*")).severity()).isEqualTo(Severity.WARNING);
    assertThat(fields(settings.replace("SUBJECT", "etl")).severity()).isEqualTo(Severity.INFO);
  }

  @Test
  void theRunbookIsThatOfTheRootOrElseOfAConsequenceWithEncodedNames() {
    add("kill", BROKER);
    add("stuck-consumer", new Subject.OfConsumerGroup("a b/ü&"));
    String ofGroups =
        "{kind: stuck-consumer, runbook: 'https://example.com/{kind}?of={subject}&in={cluster}'}";

    assertThat(fields().runbook()).isEmpty();
    assertThat(fields("rules: [" + ofGroups + "]").runbook())
        .isEqualTo("https://example.com/stuck-consumer?of=a%20b%2F%C3%BC%26&in=prod%2Fkafka-q1Sh");
    assertThat(
            fields(
                    "rules: ["
                        + ofGroups
                        + ", {kind: silent, runbook: 'http://example.com/{node}'}]")
                .runbook())
        .isEqualTo("http://example.com/kafka-1");
  }

  @Test
  void aCommandQuotesNamesForTheShell() {
    add("stuck-consumer", new Subject.OfConsumerGroup("it's $(id)"));

    assertThat(fields().command())
        .startsWith("kafka-consumer-groups.sh ")
        .endsWith("--group 'it'\\''s $(id)'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--delete", "a`b", "a\nb", "a\\", "a\u202Eb"})
  void thereIsNoCommandForANameThatQuotesCannotMakeSafe(String group) {
    add("stuck-consumer", new Subject.OfConsumerGroup(group));

    assertThat(fields().command()).isEmpty();
  }

  @Test
  void theNodeTellsTheSystemBeforeTheMesh() {
    add("kill", new Subject.OfNode("zookeeper-1", true));

    assertThat(fields().command()).contains("$ZK_ADMIN");
  }

  @Test
  void applicationsUnknownSystemsAndSummariesHaveNoCommand() {
    add("kill", new Subject.OfNode("kafka-proxy", false));
    assertThat(fields().command()).isEmpty();

    drafts.clear();
    add("stuck-consumer", Subject.Rest.OTHERS);
    assertThat(fields().command()).isEmpty();

    drafts.clear();
    mesh = MeshId.DEFAULT;
    add("stuck-consumer", BILLING);
    assertThat(fields().command()).isEmpty();
  }

  @Test
  void aCulpritDoesNotReplaceTheTitleAndNextStepOfAUsersKind() {
    Note.Advice advice = new Note.Advice("Sleeping threads: web", "Find out why.");
    add("full-outbox", WEB)
        .notes
        .add(new Note(Note.Type.CAUSE, "It sleeps.", Optional.empty(), false, Optional.of(advice)));

    IncidentFields fields = fields(OWN_KIND);

    assertThat(fields.title()).isEqualTo("full-outbox: web");
    assertThat(fields.rootCause()).isEqualTo("It sleeps.");
    assertThat(fields.nextStep()).startsWith("Drain web");
  }

  @Test
  void aFaultThatRecursDoesNotKeepTheImpactOfItsEarlierOccurrence() {
    add("slow-service", WEB);
    add("affected-service", WEB)
        .notes
        .add(new Note(Note.Type.IMPACT, "All orders fail.", Optional.empty(), true));
    drafts.forEach(each -> each.until = OptionalLong.of(1));
    Draft again = add("slow-service", WEB);
    again.cause = OptionalLong.empty();
    again.notes.add(new Note(Note.Type.IMPACT, "Quotes are slow."));

    assertThat(fields().impact()).isEqualTo("Quotes are slow.");
    assertThat(fields().severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void evidenceThatDiffersOnlyInItsFiguresIsShownOnce() {
    add("kill", BROKER).notes.add(new Note(Note.Type.EVIDENCE, "It was blocked for 19 s."));
    add("out-of-sync", BROKER).notes.add(new Note(Note.Type.EVIDENCE, "It was blocked for 5 s."));

    assertThat(incident().evidence()).hasSize(1);
  }
}
