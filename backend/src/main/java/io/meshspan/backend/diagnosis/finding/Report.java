package io.meshspan.backend.diagnosis.finding;

import io.meshspan.store.TraceId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a rule sees now.
 *
 * @param subjects nodes, a link ({@code a--b}), a function ({@code settle()}), or {@link #MESH}
 * @param sentence has no times of day, which depend on the reader's time zone
 * @param traces the evidence
 */
public record Report(
    String kind,
    List<String> subjects,
    long since,
    Confidence confidence,
    String sentence,
    List<TraceId> traces) {
  /** The subject of findings about no particular node. */
  public static final String MESH = "mesh";

  /** The kinds of one silence, before and after its cause is known. */
  public static final Set<String> SILENCE = Set.of("silent", "kill", "pause");

  private static final String LINK = "--";
  private static final int MAX_SENTENCE = 500;
  private static final int MAX_TRACES = 5;

  public Report {
    subjects = List.copyOf(subjects);
    sentence =
        sentence.length() > MAX_SENTENCE ? sentence.substring(0, MAX_SENTENCE) + "…" : sentence;
    traces = traces.stream().distinct().limit(MAX_TRACES).toList();
  }

  /** The traces in hex. */
  public List<String> traceIds() {
    return traces.stream().map(TraceId::hex).toList();
  }

  /** The name of the link between two nodes, in either order. */
  public static String link(String one, String other) {
    return one.compareTo(other) < 0 ? one + LINK + other : other + LINK + one;
  }

  /** Whether the subject is a function of a contract. */
  boolean isAboutFunction() {
    return subjects.stream().anyMatch(each -> each.endsWith("()"));
  }

  /** Whether this is about the mesh, or has a node in common with these subjects. */
  boolean concerns(List<String> others) {
    return subjects.contains(MESH)
        || others.contains(MESH)
        || nodes(subjects).anyMatch(node -> nodes(others).anyMatch(node::equals));
  }

  private static Stream<String> nodes(List<String> subjects) {
    return subjects.stream().flatMap(subject -> Arrays.stream(subject.split(LINK, 2)));
  }
}
