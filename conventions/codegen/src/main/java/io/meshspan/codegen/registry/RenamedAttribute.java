package io.meshspan.codegen.registry;

import java.util.List;

/**
 * A former name of an attribute. Stored spans may still have it.
 *
 * @param name the former name
 * @param family ID of the family that defined it, or {@code shared}
 * @param now the attribute under its current name
 * @param spans names of the spans with this attribute
 */
public record RenamedAttribute(
    String name, String family, AttributeDefinition now, List<String> spans) {
  public RenamedAttribute {
    spans = List.copyOf(spans);
  }
}
