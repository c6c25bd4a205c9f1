package io.meshspan.diagnosis.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.conventions.rule.Placeholder;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.systems.TracedSystem;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills a finding's names into its title, next step, command and runbook. Names come from spans, so
 * each is escaped for its place.
 */
final class FindingNames {
  /** Fits a row of a list, and a notification on a phone. */
  static final int MAX_TITLE = 60;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final Pattern UUID = Pattern.compile("(\\p{XDigit}+-){4}\\p{XDigit}{12}");
  private static final Pattern SHELL_WORD = Pattern.compile("\\w[\\w.:/@-]*");

  /** What quotes do not make safe: an option, and what a terminal, chat or other shell changes. */
  private static final Pattern UNQUOTABLE = Pattern.compile("^-|^$|[`\\\\\\p{C}\\p{Zl}\\p{Zp}]");

  private final FindingReport report;

  FindingNames(FindingReport report) {
    this.report = report;
  }

  /** For example {@code Consumer stuck: billing}. */
  String title(String ofKind) {
    List<String> where =
        IntStream.range(0, report.subjects().size())
            .filter(i -> report.subjects().get(i) != Subject.Whole.MESH)
            .filter(
                i ->
                    !(report.subjects().get(i) instanceof Subject.OfGroup group
                        && UUID.matcher(group.text()).matches()))
            .mapToObj(report.subjectTexts()::get)
            .toList();
    if (where.isEmpty() && report.mesh().equals(MeshId.DEFAULT)) {
      return ofKind;
    }
    String title =
        ofKind + ": " + (where.isEmpty() ? report.mesh().name() : String.join(", ", where));
    if (title.length() > MAX_TITLE && where.size() > 1) {
      title = ofKind + ": " + where.get(0) + " and " + (where.size() - 1) + " more";
    }
    return Texts.shortened(title, MAX_TITLE);
  }

  /** Between backticks the template is a command, so names are quoted there. */
  String inText(String template) {
    String[] parts = template.split("`", -1);
    for (int i = 0; i < parts.length; i++) {
      parts[i] = fill(parts[i], i % 2 == 0 ? this::listed : key -> quoted(key).orElse("…"));
    }
    return String.join("`", parts);
  }

  String inUrl(String template) {
    return fill(template, key -> percentEncoded(String.join(",", values(key))));
  }

  /** The command of the finding's system; "" if it has none, or a name is missing or unsafe. */
  String command() {
    return system()
        .map(each -> each.commands().get(report.kind()))
        .filter(each -> Placeholder.allIn(each).allMatch(it -> quoted(it.name()).isPresent()))
        .map(each -> fill(each, key -> quoted(key).orElseThrow()))
        .orElse("");
  }

  /** An application's replica may be named like a server, so only members count as subjects. */
  private Optional<TracedSystem> system() {
    if (report.subjects().get(0) instanceof Subject.OfNode node && !node.isMember()) {
      return Optional.empty();
    }
    String namespace = report.mesh().name().substring(report.mesh().name().lastIndexOf('/') + 1);
    return Stream.concat(values("nodes").stream(), Stream.of(namespace))
        .flatMap(each -> TracedSystem.ofName(each).stream())
        .findFirst();
  }

  private List<String> values(String key) {
    Stream<String> values =
        switch (key) {
          case "kind" -> Stream.of(report.kind());
          case "cluster" -> Stream.of(report.mesh().name());
          case "subject" ->
              report.subjects().equals(List.of(Subject.Whole.MESH))
                  ? Stream.of(report.mesh().name())
                  : report.subjects().stream()
                      .filter(each -> each != Subject.Whole.MESH && each != Subject.Rest.OTHERS)
                      .map(Subject::text);
          case "node" -> values("nodes").stream().limit(1);
          case "nodes" ->
              report.findingKey().nodes().findAny().isPresent()
                  ? report.findingKey().nodes()
                  : report.evidence().stream().map(SpanRef::node).filter(each -> !each.isEmpty());
          default -> Stream.of("{" + key + "}");
        };
    return values.distinct().toList();
  }

  private String listed(String key) {
    List<String> values = values(key);
    if (values.isEmpty()) {
      return "the affected " + key;
    }
    boolean isUnnamed = report.mesh().equals(MeshId.DEFAULT) && values.equals(values("cluster"));
    return isUnnamed ? "the cluster" : Texts.listed(values);
  }

  /** One argument: the first value, or for {@code nodes} all with commas between them. */
  private Optional<String> quoted(String key) {
    List<String> values = values(key);
    return Optional.of(
            String.join(
                ",", key.equals("nodes") || values.isEmpty() ? values : values.subList(0, 1)))
        .filter(each -> !UNQUOTABLE.matcher(each).find())
        .map(
            each ->
                SHELL_WORD.matcher(each).matches() ? each : "'" + each.replace("'", "'\\''") + "'");
  }

  private static String percentEncoded(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || "-._".indexOf(each) >= 0);
      encoded.append(isPlain ? Character.toString(each) : "%%%02X".formatted(each));
    }
    return encoded.toString();
  }

  private static String fill(String template, UnaryOperator<String> value) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(each -> Matcher.quoteReplacement(value.apply(each.group(1))));
  }
}
