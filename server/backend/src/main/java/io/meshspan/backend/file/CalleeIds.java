package io.meshspan.backend.file;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a span that shares its caller's id a child of the caller. Unlike {@link
 * io.meshspan.query.search.SharedSpanIds}, it works on a part of a trace: the new id depends only
 * on the old one.
 */
final class CalleeIds {
  private final Map<SpanId, Span> callers = new HashMap<>();
  private final Set<SpanId> sharedIds;

  private CalleeIds(List<Span> trace) {
    trace.forEach(span -> callers.merge(span.spanId(), span, CalleeIds::callerOf));
    sharedIds = trace.stream().filter(this::isCallee).map(Span::spanId).collect(Collectors.toSet());
  }

  static List<Span> separate(List<Span> trace) {
    CalleeIds ids = new CalleeIds(trace);
    return ids.sharedIds.isEmpty() ? trace : trace.stream().map(ids::withNewIds).toList();
  }

  private static Span callerOf(Span one, Span other) {
    if (isFlagged(one) != isFlagged(other)) {
      return isFlagged(one) ? other : one;
    }
    if (one.kind() == other.kind()) {
      return one.durationNanos() >= other.durationNanos() ? one : other;
    }
    return one.kind() == SpanKind.CLIENT || other.kind() == SpanKind.SERVER ? one : other;
  }

  private static boolean isFlagged(Span span) {
    return span.kind() != SpanKind.CLIENT
        && span.fragment().filter(each -> each.shared() == Shared.YES).isPresent();
  }

  private boolean isCallee(Span span) {
    Span caller = callers.get(span.spanId());
    return isFlagged(span)
        || switch (span.kind()) {
          case SERVER -> caller.kind() != SpanKind.SERVER;
          case UNSPECIFIED -> !caller.service().equals(span.service());
          default -> false;
        };
  }

  private Span withNewIds(Span span) {
    if (isCallee(span)) {
      Span child = span.at(calleeId(span.spanId()), Optional.of(span.spanId()));
      return span.fragment()
          .map(each -> child.with(new SpanFragment(each.start(), each.end(), Shared.NO)))
          .orElse(child);
    }
    return span.parent()
        .filter(sharedIds::contains)
        .map(CalleeIds::calleeId)
        .filter(parent -> !parent.equals(span.spanId()))
        .map(parent -> span.at(span.spanId(), Optional.of(parent)))
        .orElse(span);
  }

  private static SpanId calleeId(SpanId shared) {
    // Zero is not a valid id.
    return new SpanId(shared.bits() == -1 ? Long.MIN_VALUE : ~shared.bits());
  }
}
