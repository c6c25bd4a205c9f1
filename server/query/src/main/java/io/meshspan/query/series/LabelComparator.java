package io.meshspan.query.series;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.Comparator;
import java.util.List;

/** Orders by number of labels, then by names, then by types and values. */
final class LabelComparator implements Comparator<List<Attribute>> {
  static final LabelComparator INSTANCE = new LabelComparator();

  @Override
  public int compare(List<Attribute> left, List<Attribute> right) {
    int order = Integer.compare(left.size(), right.size());
    for (int i = 0; order == 0 && i < left.size(); i++) {
      order = left.get(i).key().compareTo(right.get(i).key());
      if (order == 0) {
        order = text(left.get(i).value()).compareTo(text(right.get(i).value()));
      }
    }
    return order;
  }

  private static String text(AttributeValue value) {
    String type =
        value instanceof AttributeValue.StringValue
            ? "string"
            : value instanceof AttributeValue.LongValue
                ? "int"
                : value instanceof AttributeValue.DoubleValue ? "double" : "bool";
    return type + value.text();
  }
}
