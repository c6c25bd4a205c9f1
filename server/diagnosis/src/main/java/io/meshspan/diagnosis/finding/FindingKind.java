package io.meshspan.diagnosis.finding;

import java.util.List;
import java.util.Set;

/**
 * A kind of finding, as the registry declares it.
 *
 * @param title in plain words, such as "Crashed"
 * @param sentence with placeholders in braces; "" if the kind has a rule of its own
 * @param explains kinds that may be its consequences
 * @param lagNanos how long after the end of a cause it may begin
 */
public record FindingKind(
    String name,
    String title,
    String check,
    String sentence,
    List<Evidence> evidence,
    Set<String> explains,
    long lagNanos) {}
