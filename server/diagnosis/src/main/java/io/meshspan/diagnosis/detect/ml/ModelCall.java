package io.meshspan.diagnosis.detect.ml;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;

/**
 * A load or an inference. Times are nanoseconds; counts that the span lacks are 0.
 *
 * @param size the values in the input, of the whole batch
 * @param items the inputs in the batch; at least 1
 * @param itemSize the values in one of them
 */
record ModelCall(
    SpanRef span,
    long start,
    long duration,
    boolean isFailed,
    long size,
    long items,
    long itemSize,
    long concurrency) {
  static ModelCall of(Span span, Node node) {
    long size = (long) Attributes.number(span, AttributeNames.ML_INPUT_SIZE);
    long batchSize = (long) Attributes.number(span, AttributeNames.ML_BATCH_SIZE);
    long rows = rowsOf(span);
    long items = Math.max(1, batchSize > 0 ? batchSize : rows);
    boolean isStacked = rows % items == 0; // otherwise the library ran the items one by one
    return new ModelCall(
        SpanRef.of(span, node.name()),
        span.startEpochNanos(),
        span.durationNanos(),
        span.status().code() == Status.Code.ERROR,
        size,
        items,
        isStacked && size >= items ? size / items : size,
        (long) Attributes.number(span, AttributeNames.ML_INFERENCE_CONCURRENCY));
  }

  /** The first of several dimensions, which by convention is the batch; otherwise 0. */
  private static long rowsOf(Span span) {
    return Attribute.find(span.attributes(), AttributeNames.ML_INPUT_SHAPE)
                instanceof AttributeValue.ArrayValue shape
            && shape.values().size() > 1
        ? (long) Attributes.number(shape.values().get(0))
        : 0;
  }

  long end() {
    return start + duration;
  }
}
