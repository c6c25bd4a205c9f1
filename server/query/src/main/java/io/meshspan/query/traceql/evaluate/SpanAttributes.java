package io.meshspan.query.traceql.evaluate;

import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.OfScope;
import io.meshspan.query.traceql.ast.Field.Scope;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;

/** The fields of a span for {@code compare()}, by their names in a query. */
final class SpanAttributes {
  /** Without ids and times, which are different for nearly every span. */
  private static final List<Intrinsic> COMPARED =
      List.of(
          Intrinsic.NAME,
          Intrinsic.KIND,
          Intrinsic.STATUS,
          Intrinsic.STATUS_MESSAGE,
          Intrinsic.ROOT_NAME,
          Intrinsic.ROOT_SERVICE,
          Intrinsic.CHILD_COUNT,
          Intrinsic.INSTRUMENTATION_NAME,
          Intrinsic.INSTRUMENTATION_VERSION);

  private SpanAttributes() {}

  static List<Attribute> of(TraceTree trace, FieldResolver fields, int i) {
    Span span = trace.span(i);
    List<Attribute> all = new ArrayList<>();
    for (Intrinsic each : COMPARED) {
      all.add(new Attribute(each.text(), ValueFormat.of(each, fields.of(each, i))));
    }
    for (Attribute each : span.attributes()) {
      add(Scope.SPAN, RenamedAttributes.currentName(span, each.key()), each, all);
    }
    span.resource().attributes().forEach(each -> add(Scope.RESOURCE, each.key(), each, all));
    span.scope().attributes().forEach(each -> add(Scope.INSTRUMENTATION, each.key(), each, all));
    return all;
  }

  private static void add(Scope scope, String name, Attribute from, List<Attribute> to) {
    OfScope field = new OfScope(scope, name);
    to.add(new Attribute(field.text(), ValueFormat.of(field, FieldResolver.value(from.value()))));
  }
}
