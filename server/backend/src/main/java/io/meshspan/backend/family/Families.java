package io.meshspan.backend.family;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.query.names.ConventionRegistry;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The built-in families, and those of {@code --families}. Immutable. */
public final class Families {
  public static final Families BUILT_IN =
      new Families(ConventionRegistry.BUILT_IN, FindingKinds.ofBuild());

  private final ConventionRegistry registry;
  private final FindingKinds kinds;
  private final Set<String> ids;
  private final Map<String, SpanSchema> spans;
  private final Map<String, AttributeSchema> errorOutcomes = new HashMap<>();

  private Families(ConventionRegistry registry, FindingKinds kinds) {
    this.registry = registry;
    this.kinds = kinds;
    JsonNode json = registry.read();
    ids = Set.copyOf(json.path("families").findValuesAsText("id"));
    spans = SpanSchema.allOf(json);
    spans.forEach(
        (name, span) ->
            span.attributes().values().stream()
                .filter(each -> !each.errors().isEmpty())
                .forEach(outcome -> errorOutcomes.put(name, outcome)));
  }

  /** Reads a {@code registry.json}. Sections that it lacks are taken from the built-in one. */
  public static Families of(String registryJson) {
    ObjectNode all = (ObjectNode) ConventionRegistry.BUILT_IN.read();
    all.setAll((ObjectNode) new ConventionRegistry(registryJson).read());
    return new Families(new ConventionRegistry(all.toString()), FindingKinds.of(all));
  }

  public ConventionRegistry registry() {
    return registry;
  }

  public FindingKinds kinds() {
    return kinds;
  }

  /**
   * Gives a span without a status the status ERROR if its outcome is declared as an error.
   * Generated Java does that itself; senders in other languages need not.
   */
  public Span withOutcomeStatus(Span span) {
    AttributeSchema outcome = errorOutcomes.isEmpty() ? null : errorOutcomes.get(span.name());
    if (outcome == null || span.status().code() != Status.Code.UNSET) {
      return span;
    }
    String value = Attributes.text(span, outcome.name());
    return outcome.errors().contains(value)
        ? span.withStatus(new Status(Status.Code.ERROR, value))
        : span;
  }

  /** Reports how a span differs from its declaration. Returns false if it has none. */
  boolean check(Span span, Consumer<Violation> violations) {
    SpanSchema schema = spans.get(span.name());
    if (schema != null) {
      schema.check(span, violations);
      return true;
    }
    int dot = span.name().indexOf('.');
    if (dot > 0 && ids.contains(span.name().substring(0, dot))) {
      violations.accept(
          new Violation(
              Violation.Type.UNDECLARED_NAME,
              "",
              () ->
                  "the family declares no such span"
                      + SpanSchema.suggestion(span.name(), spans.keySet())));
    }
    return false;
  }
}
