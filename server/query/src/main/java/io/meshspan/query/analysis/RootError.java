package io.meshspan.query.analysis;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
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
    if (trace.spans().stream().noneMatch(Span::failed)) {
      return Optional.empty();
    }
    TraceTree tree = new TraceTree(trace);
    int[] depth = new int[tree.size()];
    for (int i : tree.preOrder()) {
      int parent = tree.parent(i);
      depth[i] =
          parent == TraceTree.NONE ? 0 : depth[parent] + (tree.span(parent).failed() ? 1 : 0);
    }
    return IntStream.of(tree.preOrder())
        .filter(i -> tree.span(i).failed())
        .boxed()
        .max(
            Comparator.comparing((Integer i) -> hasReason(tree.span(i)))
                .thenComparingInt(i -> depth[i]))
        .map(i -> new RootError(tree.span(i), exceptionAt(tree, i)));
  }

  /** A caller often logs what its callee has thrown. What it logged before is something else. */
  private static Optional<String> exceptionAt(TraceTree tree, int span) {
    long start = tree.span(span).startEpochNanos();
    return IntStream.iterate(span, i -> i != TraceTree.NONE, tree::parent)
        .mapToObj(
            i -> lastException(tree.span(i)).filter(it -> i == span || it.epochNanos() >= start))
        .flatMap(Optional::stream)
        .map(RootError::describe)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  private static boolean hasReason(Span span) {
    return !span.status().message().isEmpty() || lastException(span).isPresent();
  }

  private static Optional<Event> lastException(Span span) {
    return span.events().stream()
        .filter(each -> each.name().equals("exception"))
        .reduce((first, second) -> second);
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
