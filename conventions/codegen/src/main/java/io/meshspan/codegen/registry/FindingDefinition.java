package io.meshspan.codegen.registry;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A kind of finding of the diagnosis.
 *
 * @param kind for example {@code slow-follower}
 * @param title in plain words, such as "Slow disk"
 * @param brief what it means
 * @param check what a user should check
 * @param sentence with placeholders in braces; "" if a rule of the diagnosis reports the finding
 * @param explains kinds that may be its consequences
 * @param lagSeconds how long after the end of a cause it may begin
 * @param at location of its definition
 */
public record FindingDefinition(
    String kind,
    String title,
    String brief,
    String check,
    String sentence,
    List<Evidence> evidence,
    List<String> explains,
    double lagSeconds,
    Location at) {
  public FindingDefinition {
    evidence = List.copyOf(evidence);
    explains = List.copyOf(explains);
  }

  /**
   * Spans that show a finding. Absent texts are "".
   *
   * @param attribute has the value {@code is}, or a number that is {@code above}
   * @param slow {@code duration} or an attribute in seconds, which is compared between nodes
   * @param about {@code mesh}, or the attribute that names the node; "" for the reporting node
   */
  public record Evidence(
      String span,
      String spanKind,
      String attribute,
      String is,
      OptionalDouble above,
      String event,
      String slow,
      String about) {}
}
