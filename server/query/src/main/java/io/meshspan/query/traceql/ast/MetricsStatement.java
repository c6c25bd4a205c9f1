package io.meshspan.query.traceql.ast;

import java.util.Map;

/** A parsed metrics query. */
public record MetricsStatement(MetricsExpression expression, Map<String, Value> hints) {
  public MetricsStatement {
    hints = Map.copyOf(hints);
  }
}
