package io.meshspan.testing;

/** Assertions for a span that is not in the registry. */
public final class NamedSpanAssert extends SpanAssert<NamedSpanAssert> {
  NamedSpanAssert(SpansAssert spans, String name) {
    super(spans, name);
  }
}
