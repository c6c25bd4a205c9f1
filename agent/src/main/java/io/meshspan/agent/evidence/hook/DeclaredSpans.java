package io.meshspan.agent.evidence.hook;

import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.core.SpanFamily;
import io.meshspan.api.core.SpanStart;
import io.meshspan.api.core.SpanType;
import io.meshspan.api.core.TypedSpan;
import io.opentelemetry.api.common.Attributes;
import java.time.Instant;

/** Records a span of any family by its description. */
final class DeclaredSpans extends SpanFamily<DeclaredSpans> {
  DeclaredSpans(SpanStart start) {
    super(start);
  }

  @Override
  protected DeclaredSpans with(SpanStart other) {
    return new DeclaredSpans(other);
  }

  void record(SpanDescription description, Attributes attributes, Instant start, Instant end) {
    if (!isOff()) {
      SpanType type =
          SpanType.of(description.family(), description.name(), description.kinds().get(0));
      DeclaredSpan span = new DeclaredSpan(type, root().detached().startedAt(start).start());
      span.span().setAllAttributes(attributes);
      span.closeAt(end);
    }
  }

  private static final class DeclaredSpan extends TypedSpan<DeclaredSpan> {
    DeclaredSpan(SpanType type, SpanStart start) {
      super(type, start);
    }
  }
}
