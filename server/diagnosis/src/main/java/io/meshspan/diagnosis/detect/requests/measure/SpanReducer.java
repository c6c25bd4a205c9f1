package io.meshspan.diagnosis.detect.requests.measure;

import io.meshspan.diagnosis.detect.requests.graph.FeatureComparison;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.CallTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps only the parts of untyped spans that rules read, so that a replay can hold millions of
 * them.
 */
public final class SpanReducer {
  /** The most links that are read of a span that consumes a batch of messages. */
  public static final int MAX_LINKS = 16;

  private static final int MAX_SHARED = 100_000;

  private final Map<Attribute, Attribute> shared = new HashMap<>();

  public List<Attribute> attributes(Span span) {
    if (shared.size() > MAX_SHARED) {
      shared.clear();
    }
    return span.attributes().stream()
        .filter(each -> isRead(span, each))
        .map(each -> shared.computeIfAbsent(each, same -> same))
        .toList();
  }

  private static boolean isRead(Span span, Attribute attribute) {
    return StatusCodes.reads(attribute.key())
        || attribute.key().equals(StatusCodes.ERROR_TYPE)
        || switch (span.kind()) {
          case SERVER, CONSUMER, UNSPECIFIED ->
              FeatureComparison.isComparable(attribute)
                  || (OperationNames.lacksRoute(span.name())
                      && OperationNames.KEYS.contains(attribute.key()))
                  || CallTarget.reads(attribute.key());
          case CLIENT, PRODUCER ->
              CallTarget.reads(attribute.key())
                  || (span.parent().isEmpty()
                      && attribute.key().equals(AttributeNames.THREAD_NAME));
          default -> false;
        };
  }

  public Stream<Event> events(Span span) {
    return Stream.concat(
        SpanErrors.reduced(span).stream(),
        span.events().stream().filter(each -> each.name().equals(SpanActivity.EVENT)));
  }
}
