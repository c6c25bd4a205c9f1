package io.meshspan.query.analysis;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The failed span where a trace's failure began.
 *
 * @param exception the innermost cause of its last exception, or else of its nearest ancestor's, in
 *     one line
 */
public record RootError(@JsonProperty("spanId") Span span, Optional<String> exception) {
  private static final int MAX_TEXT = 500;

  /**
   * Finds the deepest failed span, preferring one with an exception or a message. Only failed
   * ancestors count as depth, so that a handled error does not hide the one that failed the
   * request.
   */
  public static Optional<RootError> of(Trace trace) {
    if (trace.spans().stream().noneMatch(SpanOutcome::hasError)) {
      return Optional.empty();
    }
    TraceTree tree = new TraceTree(trace);
    int[] depth = new int[tree.size()];
    for (int i : tree.preOrder()) {
      int parent = tree.parent(i);
      depth[i] =
          parent == TraceTree.NONE
              ? 0
              : depth[parent] + (SpanOutcome.hasError(tree.span(parent)) ? 1 : 0);
    }
    return IntStream.of(tree.preOrder())
        .filter(i -> SpanOutcome.hasError(tree.span(i)))
        .boxed()
        .max(
            Comparator.comparing((Integer i) -> hasReason(tree.span(i)))
                .thenComparingInt(i -> depth[i]))
        .map(i -> new RootError(tree.span(i), exceptionAt(tree, i)));
  }

  /**
   * A caller often logs what its callee has thrown. What it logged before it called is something
   * else. Clocks differ, so an event is compared only with a span of its own process.
   */
  private static Optional<String> exceptionAt(TraceTree tree, int span) {
    long since = 0;
    for (int i = span; i != TraceTree.NONE; i = tree.parent(i)) {
      Span own = tree.span(i);
      long earliest = since;
      Optional<String> text =
          own.lastException()
              .filter(it -> it.epochNanos() >= earliest)
              .map(RootError::describe)
              .filter(it -> !it.isEmpty());
      if (text.isPresent() || tree.parent(i) == TraceTree.NONE) {
        return text;
      }
      boolean isLocal = tree.span(tree.parent(i)).resource().equals(own.resource());
      since = isLocal ? Math.max(since, own.startEpochNanos()) : 0;
    }
    return Optional.empty();
  }

  private static boolean hasReason(Span span) {
    return !span.status().message().isEmpty() || span.lastException().isPresent();
  }

  private static String describe(Event exception) {
    SpanFields fields = SpanFields.of(exception.attributes());
    String outermost =
        Stream.of(AttributeNames.EXCEPTION_TYPE, AttributeNames.EXCEPTION_MESSAGE)
            .flatMap(key -> fields.optionalText(key).stream())
            .collect(Collectors.joining(": "));
    Optional<String> cause =
        Optional.ofNullable(fields.get(AttributeNames.EXCEPTION_STACKTRACE))
            .flatMap(stack -> RootCause.of(stack.text()));
    return CodeNames.line(cause.orElse(outermost), MAX_TEXT);
  }
}
