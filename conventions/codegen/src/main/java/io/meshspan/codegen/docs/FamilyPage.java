package io.meshspan.codegen.docs;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Member;
import io.meshspan.codegen.registry.AttributeUse;
import io.meshspan.codegen.registry.EventDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.MetricDefinition;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Generates the reference page of a family. */
final class FamilyPage {
  private final FamilyDefinition family;
  private final Markdown page = new Markdown();

  FamilyPage(FamilyDefinition family) {
    this.family = family;
  }

  GeneratedFile write() {
    page.origin(family.at(), false).heading(1, family.displayName());
    page.paragraph(family.text().brief() + " " + family.text().note());
    page.paragraph(source(family.text().source()));
    family.spans().forEach(this::span);
    if (!family.events().isEmpty()) {
      page.heading(2, "Events");
      family.events().forEach(this::event);
    }
    if (!family.metrics().isEmpty()) {
      page.heading(2, "Metrics");
      metrics();
    }
    if (!family.enumerations().isEmpty()) {
      page.heading(2, "Enumerations");
      family.enumerations().forEach(this::enumeration);
    }
    return page.finish(family.id() + ".md");
  }

  private static String source(String source) {
    return source.isEmpty() ? "" : "Source: " + source + (source.endsWith(".") ? "" : ".");
  }

  private void span(SpanDefinition span) {
    page.heading(2, "`" + span.name() + "`");
    page.paragraph((span.text().brief() + " " + span.text().note()).strip());
    page.line("* Kind: " + kinds(span));
    if (!span.text().links().isEmpty()) {
      page.line("* Links to: " + span.text().links());
    }
    if (!span.events().isEmpty()) {
      page.line("* Events: " + names(span.events().stream().map(EventDefinition::name).toList()));
    }
    if (!span.text().source().isEmpty()) {
      page.line("* " + source(span.text().source()));
    }
    page.blank();
    page.row("Attribute", "Java", "Type", "Unit", "Required", "Examples", "Description");
    page.row("---", "---", "---", "---", "---", "---", "---");
    span.attributes().forEach(this::attribute);
    page.blank().line("```java");
    new JavaExample(family, span).lines().forEach(page::line);
    page.line("```").blank();
  }

  private static String kinds(SpanDefinition span) {
    List<String> kinds = span.kinds().stream().map(kind -> kind.name()).toList();
    return kinds.size() == 1
        ? kinds.get(0)
        : kinds.get(0)
            + ", or with `as(SpanKind."
            + kinds.stream().skip(1).collect(Collectors.joining(")`, `as(SpanKind."))
            + ")`";
  }

  private void attribute(AttributeUse use) {
    AttributeDefinition attribute = use.attribute();
    String type =
        attribute.type() instanceof Enumeration enumeration
            ? "[" + enumeration.javaName() + "](#" + anchor(enumeration) + ")"
            : attribute.type().word();
    page.row(
        "`" + attribute.name() + "`",
        "`" + use.javaName() + "`",
        type,
        Markdown.unit(attribute),
        use.isRequired() ? "yes" : "",
        Markdown.examples(attribute),
        Markdown.meaning(attribute));
  }

  private static String anchor(Enumeration enumeration) {
    return enumeration.javaName().toLowerCase(Locale.ROOT);
  }

  private void event(EventDefinition event) {
    page.heading(3, "`" + event.name() + "`");
    page.paragraph((event.text().brief() + " " + event.text().note()).strip());
    page.row("Attribute", "Java", "Type", "Unit", "Examples", "Description");
    page.row("---", "---", "---", "---", "---", "---");
    for (AttributeUse use : event.attributes()) {
      AttributeDefinition attribute = use.attribute();
      page.row(
          "`" + attribute.name() + "`",
          "`" + use.javaName() + "`",
          attribute.type().word(),
          Markdown.unit(attribute),
          Markdown.examples(attribute),
          Markdown.meaning(attribute));
    }
    page.blank();
  }

  private void metrics() {
    page.row("Metric", "Instrument", "Unit", "Recorded", "Description");
    page.row("---", "---", "---", "---", "---");
    for (MetricDefinition metric : family.metrics()) {
      page.row(
          "`" + metric.name() + "`",
          metric.instrument().name().toLowerCase(Locale.ROOT),
          "`" + metric.unit() + "`",
          feed(metric.feed()),
          Markdown.cell(metric.text().brief()));
    }
    page.blank();
  }

  private static String feed(MetricDefinition.Feed feed) {
    if (feed instanceof MetricDefinition.FromAttribute from) {
      return "from `" + from.attribute().name() + "` on " + names(from.spans());
    }
    if (feed instanceof MetricDefinition.Counts counts) {
      return "one per `" + counts.span() + "`";
    }
    List<AttributeUse> labels = ((MetricDefinition.Recorded) feed).labels();
    return labels.isEmpty()
        ? "by the application"
        : "by the application, by "
            + names(labels.stream().map(l -> l.attribute().name()).toList());
  }

  private void enumeration(AttributeDefinition attribute) {
    Enumeration enumeration = (Enumeration) attribute.type();
    page.heading(3, enumeration.javaName());
    page.paragraph("`" + attribute.name() + "`: " + attribute.brief());
    page.row("Value", "Description").row("---", "---");
    for (Member member : enumeration.members()) {
      page.row("`" + member.value() + "`", Markdown.cell(member.brief()));
    }
    page.blank();
  }

  private static String names(List<String> names) {
    return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
  }
}
