package io.meshspan.store.disk;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.LongStream;

/** Test spans, each determined by its number. */
final class NumberedSpans {
  private NumberedSpans() {}

  static TraceId trace(long number) {
    return new TraceId(7, 1 + number / 4);
  }

  static List<Span> first(int count) {
    return LongStream.range(0, count).mapToObj(NumberedSpans::of).toList();
  }

  static Span of(long number) {
    return Span.builder(trace(number), new SpanId(number + 1), "raft.commit")
        .times(1_000 + number, 1_200 + number)
        .attributes(
            List.of(
                Attribute.of("raft.term", number), Attribute.of("lone", "\ud800é€" + number % 3)))
        .events(List.of(new Event("vote", number, List.of(Attribute.of("peer", "node-2")), 1)))
        .links(List.of(Link.to(new TraceId(0, 9), new SpanId(9))))
        .resource(Resource.ofService("node-" + number % 3))
        .build();
  }
}
