package io.meshspan.diagnosis.finding;

import io.meshspan.diagnosis.support.Texts;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The content of a finding, as its rule last reported it.
 *
 * @param namesMesh whether subjects are shown with their mesh, because there are several
 * @param title the title of its kind
 * @param sentence contains no time of day, which would depend on the reader's time zone
 * @param criteria what must recover; those of all its reports, the latest last
 */
public record FindingReport(
    FindingKey findingKey,
    boolean namesMesh,
    String title,
    long since,
    Confidence confidence,
    String sentence,
    List<SpanRef> evidence,
    List<Note> notes,
    List<Criterion> criteria) {
  private static final int MAX_SENTENCE = 500;
  private static final int MAX_EVIDENCE = 5;
  private static final int MAX_CRITERIA = 100;

  public FindingReport {
    sentence = Texts.shortened(sentence, MAX_SENTENCE);
    // One span stands for its trace, but nodes that disagree may do so within one trace.
    Map<TraceId, String> names = new HashMap<>();
    Map<List<?>, SpanRef> distinct = new LinkedHashMap<>();
    for (SpanRef each : evidence) {
      if (names.computeIfAbsent(each.trace(), any -> each.name()).equals(each.name())) {
        distinct.putIfAbsent(List.of(each.trace(), each.node()), each);
      }
    }
    evidence = distinct.values().stream().limit(MAX_EVIDENCE).toList();
    notes = List.copyOf(notes);
    Map<List<String>, Criterion> byName = new LinkedHashMap<>();
    criteria.forEach(each -> byName.put(List.of(each.node(), each.name()), each));
    criteria = byName.values().stream().skip(Math.max(0, byName.size() - MAX_CRITERIA)).toList();
  }

  /** Creates a report without notes and criteria. */
  public FindingReport(
      FindingKey findingKey,
      boolean namesMesh,
      String title,
      long since,
      Confidence confidence,
      String sentence,
      List<SpanRef> evidence) {
    this(findingKey, namesMesh, title, since, confidence, sentence, evidence, List.of(), List.of());
  }

  /** Replaces the notes of some types. The cause and the evidence come first. */
  FindingReport with(Predicate<Note.Type> isReplaced, List<Note> others) {
    List<Note> all =
        Stream.concat(
                notes.stream().filter(each -> !isReplaced.test(each.type())),
                others.stream().filter(each -> isReplaced.test(each.type())))
            .sorted(
                Comparator.comparing((Note each) -> each.type() != Note.Type.CAUSE)
                    .thenComparing(each -> each.type() != Note.Type.EVIDENCE))
            .toList();
    return new FindingReport(
        findingKey, namesMesh, title, since, confidence, sentence, evidence, all, criteria);
  }

  FindingReport about(FindingKey other) {
    return new FindingReport(
        other, namesMesh, title, since, confidence, sentence, List.of(), List.of(), criteria);
  }

  public String kind() {
    return findingKey.kind();
  }

  /** A hint never fires an alert. */
  public boolean isHint() {
    return confidence == Confidence.POSSIBLE;
  }

  public MeshId mesh() {
    return findingKey.mesh();
  }

  public List<Subject> subjects() {
    return findingKey.subjects();
  }

  /** For example {@code node-2}, or {@code node-2@eu} if there are several meshes. */
  public List<String> subjectTexts() {
    return subjects().stream()
        .map(each -> namesMesh ? mesh().qualify(each.text()) : each.text())
        .toList();
  }

  /** The nodes that it is about; of a whole service, those whose spans are its evidence. */
  public Stream<String> nodes() {
    return subjects().get(0) instanceof Subject.OfService
        ? evidence.stream().map(SpanRef::node).filter(each -> !each.isEmpty())
        : findingKey.nodes();
  }

  /**
   * Whether a span of this name is among its evidence, which tells the detectors of a kind apart.
   */
  public boolean cites(String spanName) {
    return evidence.stream().anyMatch(each -> each.name().equals(spanName));
  }

  /** The traces of the evidence, in hex. */
  public List<String> traceIds() {
    return evidence.stream().map(each -> each.trace().hex()).distinct().toList();
  }

  /** Merges this report with the previous one of the same finding. */
  FindingReport after(FindingReport old) {
    return new FindingReport(
        findingKey,
        old.namesMesh,
        title,
        old.since,
        kind().equals(old.kind())
            ? Collections.max(List.of(old.confidence, confidence))
            : confidence,
        sentence,
        Stream.concat(old.evidence.stream(), evidence.stream()).toList(),
        old.notes,
        Stream.concat(old.criteria.stream(), criteria.stream()).toList());
  }
}
