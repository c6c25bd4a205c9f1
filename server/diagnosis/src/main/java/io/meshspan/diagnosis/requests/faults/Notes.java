package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.requests.graph.Contrast;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds the notes of a finding about a service. */
final class Notes {
  private static final int MAX_IMPACTS = 3;
  private static final int MAX_TRAITS = 2;
  private static final int MAX_VERSIONS = 3;

  private Notes() {}

  static List<Note> of(Fault fault, Impact impact, long now) {
    List<Note> notes = new ArrayList<>();
    Signal main = fault.main();
    // The finding's sentence already says that.
    Predicate<Harm> isMain =
        harm ->
            main.measure == Measure.OWN_FAILURE
                && harm.signal().service.equals(main.service)
                && harm.signal().label.equals(main.label);
    impact.atEntries(now).stream()
        .filter(isMain.negate())
        .limit(MAX_IMPACTS)
        .forEach(each -> notes.add(new Note(Note.Type.IMPACT, FaultText.harm(each).text())));
    // A signal of one replica or operation has no others to compare it with, so try all signals.
    Stream.concat(Stream.of(main), fault.signals.stream())
        .flatMap(each -> each.contrast().flatMap(contrast -> versions(each, contrast)).stream())
        .findFirst()
        .ifPresent(notes::add);
    boolean hasVersions = notes.stream().anyMatch(each -> each.type() == Note.Type.VERSIONS);
    Stream.concat(Stream.of(main), fault.signals.stream())
        .flatMap(each -> each.contrast().stream())
        .map(contrast -> common(contrast, hasVersions, main.label))
        .filter(each -> !each.isEmpty())
        .findFirst()
        .ifPresent(notes::addAll);
    return notes;
  }

  private static Optional<Note> versions(Signal signal, Contrast contrast) {
    List<String> versions =
        contrast.versions().stream()
            .limit(MAX_VERSIONS)
            .map(
                each ->
                    Sentence.OF_VERSION
                        .with(
                            FaultText.percent((double) each.bad() / (each.bad() + each.good())),
                            each.bad() + each.good(),
                            FaultText.code(each.value()))
                        .text())
            .toList();
    Statement statement =
        Sentence.VERSIONS.with(signal.service.name(), String.join("; ", versions));
    return versions.size() < 2
        ? Optional.empty()
        : Optional.of(new Note(Note.Type.VERSIONS, statement.text()));
  }

  private static List<Note> common(Contrast contrast, boolean hasVersions, String named) {
    return contrast.telling().stream()
        .filter(each -> !(hasVersions && each.key().equals(Contrast.VERSION)))
        .filter(each -> !(each.key().equals(Contrast.OPERATION) && each.value().equals(named)))
        .limit(MAX_TRAITS)
        .map(
            each ->
                Sentence.IN_COMMON.with(
                    FaultText.percent((double) each.bad() / contrast.bad()),
                    describe(each),
                    FaultText.percent((double) each.good() / contrast.good(each))))
        .map(each -> new Note(Note.Type.COMMON, each.text()))
        .toList();
  }

  private static Statement describe(Contrast.Trait trait) {
    return switch (trait.key()) {
      case Contrast.OPERATION -> Sentence.ARE_OPERATION.with(FaultText.code(trait.value()));
      case Contrast.REPLICA -> Sentence.ARE_ON_REPLICA.with(trait.value());
      case Contrast.VERSION -> Sentence.ARE_ON_VERSION.with(FaultText.code(trait.value()));
      default -> Sentence.HAVE_ATTRIBUTE.with(FaultText.code(trait.key() + "=" + trait.value()));
    };
  }
}
