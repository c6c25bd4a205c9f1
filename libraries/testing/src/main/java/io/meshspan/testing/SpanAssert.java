package io.meshspan.testing;

import io.meshspan.api.catalog.SpanCatalog;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Assertions for one span. If several spans with its name were recorded, all assertions must be
 * true for the same one. Not thread-safe.
 *
 * @param <S> the type of the assertion
 */
public abstract class SpanAssert<S extends SpanAssert<S>> {
  private static final AttributeKey<String> NODE_ID = AttributeKey.stringKey("mesh.node.id");

  private final Recorded recorded;
  private final String name;
  private final List<Condition> conditions = new ArrayList<>();
  private List<SpanData> found;

  /** Requires a span with this name. For generated assertions. */
  protected SpanAssert(SpansAssert spans, String name) {
    this.recorded = spans.recorded();
    this.name = name;
    found = recorded.anyOf(name, conditions);
  }

  /** Requires at least one matching span. */
  private S exists() {
    found = recorded.anyOf(name, conditions);
    return self();
  }

  /** Requires an attribute with this value. */
  public final <T> S hasAttribute(AttributeKey<T> key, T value) {
    return matches(SpanText.attribute(key.getKey(), value), span -> value.equals(value(span, key)));
  }

  /** Requires that the attribute is absent. */
  public final S lacksAttribute(AttributeKey<?> key) {
    return matches("no " + key.getKey(), span -> value(span, key) == null);
  }

  /** Also accepts the former name of a renamed attribute. */
  private static Object value(SpanData span, AttributeKey<?> key) {
    Object value = span.getAttributes().get(key);
    String newName = SpanCatalog.renamedAttributes().get(key.getKey());
    return value != null || newName == null ? value : valueOf(newName, span);
  }

  private static Object valueOf(String name, SpanData span) {
    return span.getAttributes().asMap().entrySet().stream()
        .filter(each -> each.getKey().getKey().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  /** Requires an event with this name and at least these attributes. */
  public final S hasEvent(String event, Attributes attributes) {
    return matches(
        "the event " + event + " " + SpanText.attributes(attributes),
        span ->
            span.getEvents().stream()
                .filter(each -> each.getName().equals(event))
                .anyMatch(
                    each ->
                        each.getAttributes()
                            .asMap()
                            .entrySet()
                            .containsAll(attributes.asMap().entrySet())));
  }

  /** Requires this {@code mesh.node.id}. */
  public final S hasNodeId(String nodeId) {
    return hasAttribute(NODE_ID, nodeId);
  }

  /** Requires this span kind. */
  public final S hasKind(SpanKind kind) {
    return matches("kind " + kind, span -> span.getKind() == kind);
  }

  /** Requires status ERROR. */
  public final S hasFailed() {
    return matches("status ERROR", SpanText::isFailed);
  }

  /** Requires a status other than ERROR. */
  public final S hasNotFailed() {
    return matches("no status ERROR", span -> !SpanText.isFailed(span));
  }

  /** Requires that the span has no parent. */
  public final S isRoot() {
    return matches("no parent", span -> !span.getParentSpanContext().isValid());
  }

  /** Requires this parent, for example {@code other.span().getSpanContext()}. */
  public final S isChildOf(SpanContext parent) {
    return matches(
        "the parent " + parent.getSpanId(), span -> isSame(span.getParentSpanContext(), parent));
  }

  /** Requires a link to this span. */
  public final S linksTo(SpanContext cause) {
    return matches(
        "a link to " + cause.getSpanId(),
        span -> span.getLinks().stream().anyMatch(link -> isSame(link.getSpanContext(), cause)));
  }

  private static boolean isSame(SpanContext one, SpanContext other) {
    return one.getSpanId().equals(other.getSpanId()) && one.getTraceId().equals(other.getTraceId());
  }

  /**
   * Requires any other property.
   *
   * @param what completes "a span with …" in the failure message
   */
  public final S matches(String what, Predicate<SpanData> test) {
    conditions.add(new Condition(what, test));
    return exists();
  }

  /** Requires exactly this number of matching spans. */
  public final S times(int count) {
    found = recorded.exactly(count, name, conditions);
    return self();
  }

  /** The matching span; the first to end if there are several. */
  public final SpanData span() {
    return found.get(0);
  }

  @SuppressWarnings("unchecked") // S is this class, by contract
  private S self() {
    return (S) this;
  }
}
