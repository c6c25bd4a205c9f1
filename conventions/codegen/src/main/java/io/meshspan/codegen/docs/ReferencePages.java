package io.meshspan.codegen.docs;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.RenamedAttribute;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates {@code docs/reference}: an index, a page per family, shared attributes and findings.
 */
public final class ReferencePages {
  private ReferencePages() {}

  /** Generates the pages. */
  public static List<GeneratedFile> of(Registry registry) {
    List<GeneratedFile> pages = new ArrayList<>();
    pages.add(index(registry));
    for (FamilyDefinition family : registry.families()) {
      pages.add(new FamilyPage(family).write());
    }
    if (!registry.shared().isEmpty()) {
      pages.add(shared(registry.shared()));
    }
    if (!registry.findings().isEmpty()) {
      pages.add(FindingsPage.of(registry.findings()));
    }
    return pages;
  }

  private static GeneratedFile index(Registry registry) {
    Markdown page = new Markdown();
    registry.families().stream().findFirst().ifPresent(family -> page.origin(family.at(), true));
    page.heading(1, "Reference: families, spans, attributes");
    page.paragraph(
        "Required attributes of a span are parameters of its Java method, in order; the others are"
            + " setters. Any span may have `mesh.node.id`.");
    page.paragraph(
        "Other reference pages: [metrics](metrics.md), [clients](clients.md), [Tempo's"
            + " API](tempo-api.md), [faults](faults.md), [findings](findings.md), [exported"
            + " files](files.md).");
    page.row("Family", "Span", "Java", "Description").row("---", "---", "---", "---");
    for (FamilyDefinition family : registry.families()) {
      String link = "[" + family.displayName() + "](" + family.id() + ".md)";
      for (SpanDefinition span : family.spans()) {
        String anchor = "[`" + span.name() + "`](" + family.id() + ".md#" + anchor(span) + ")";
        page.row(link, anchor, "`" + span.javaName() + "`", Markdown.cell(span.text().brief()));
      }
    }
    page.blank().heading(2, "Metrics of every family");
    page.paragraph(
        "`meshspan.operation.duration` (histogram, s) is recorded for every operation, sampled or"
            + " not, by `meshspan.family`, `meshspan.operation`, `meshspan.outcome` and"
            + " `error.type`. Ids never become labels.");
    earlierNames(page, registry.renamed());
    return page.finish("index.md");
  }

  private static void earlierNames(Markdown page, List<RenamedAttribute> renamed) {
    if (renamed.isEmpty()) {
      return;
    }
    page.heading(2, "Earlier names");
    page.paragraph(
        "Spans of earlier versions have these names. Meshspan's backend finds them by either name,"
            + " also in TraceQL.");
    page.row("Earlier", "Today", "On").row("---", "---", "---");
    for (RenamedAttribute old : renamed) {
      String spans = "`" + String.join("`, `", old.spans()) + "`";
      page.row("`" + old.name() + "`", "`" + old.now().name() + "`", spans);
    }
    page.blank();
  }

  /** The anchor that GitHub derives from the span's heading. */
  static String anchor(SpanDefinition span) {
    return span.name().replace(".", "");
  }

  private static GeneratedFile shared(List<AttributeDefinition> attributes) {
    Markdown page = new Markdown().origin(attributes.get(0).at(), false);
    page.heading(1, "Shared attributes");
    page.paragraph("Attributes that several families use.");
    page.row("Attribute", "Type", "Unit", "Examples", "Description");
    page.row("---", "---", "---", "---", "---");
    for (AttributeDefinition attribute : attributes) {
      page.row(
          "`" + attribute.name() + "`",
          attribute.type().word(),
          Markdown.unit(attribute),
          Markdown.examples(attribute),
          Markdown.meaning(attribute));
    }
    return page.finish("shared.md");
  }
}
