package io.meshspan.codegen.registry;

import java.util.List;
import java.util.Optional;

/**
 * One value of one span in a family's view: a chart over time, a key figure or a table's column.
 *
 * @param value an attribute, {@code duration}, {@code count} or {@code errors}
 * @param statistic how the values within a time step are combined
 * @param per a numeric attribute by whose sum the value's sum is divided
 * @param where limits the chart to some spans
 * @param by the attributes, or {@code node}, whose values each get a series
 * @param findings the kinds whose incidents show this chart
 * @param table the title of the table that it is a column of
 */
public record ChartDefinition(
    String title,
    String span,
    String value,
    String statistic,
    Optional<String> per,
    Optional<Filter> where,
    List<String> by,
    List<String> findings,
    boolean figure,
    Optional<String> table) {
  /** Selects the spans whose attribute has this value. */
  public record Filter(String attribute, String is) {}
}
