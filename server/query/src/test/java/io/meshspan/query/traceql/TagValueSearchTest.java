package io.meshspan.query.traceql;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.traceql.TagField.TagValue;
import io.meshspan.query.traceql.plan.PredicatePushdownTest;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single spans and whole traces have the same values. */
final class TagValueSearchTest {
  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 1_000, 1L << 30));

  @BeforeEach
  void fill() {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      store.append(PredicatePushdownTest.trace(random).spans());
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "span.a; {}",
        "span.b; { status = error }",
        "resource.service.name; {}",
        "resource.a; { span.a = 1 }",
        ".a; { kind = server }",
        ".service.name; {}",
        ".nobody.has.it; {}",
        "event.a; {}",
        "name; { duration > 1ns }",
        "kind; {}",
        "status; { name != \"\" }",
        "statusMessage; {}",
        "instrumentation:name; {}",
        "rootName; {}",
        "span.a; { status = error } >> {}"
      })
  void matchesTheResultOfTraces(String field, String query) {
    TagField asked = TagField.parse(field);
    TraceQl parsed = TraceQl.parse(query);
    TagValueSearch search = new TagValueSearch(asked, parsed, TimeRange.ALWAYS, Integer.MAX_VALUE);
    search.run(QueryService.of(store), () -> true);
    Set<TagValue> ofTraces = new HashSet<>();
    QueryService.of(store)
        .scan(
            TimeRange.ALWAYS,
            SpanPredicate.anything(),
            trace -> {
              ofTraces.addAll(asked.values(parsed, trace));
              return Next.CONTINUE;
            });
    assertThat(search.values()).isEqualTo(ofTraces);
  }

  @ParameterizedTest
  @CsvSource({"span.a", "rootName", "name"})
  void stopsWhenCancelled(String field) {
    TraceQl everything = TraceQl.parse("{}");
    TagValueSearch search =
        new TagValueSearch(TagField.parse(field), everything, TimeRange.ALWAYS, 1_000);
    int[] asked = new int[1];
    search.run(QueryService.of(store), () -> ++asked[0] < 3);
    assertThat(asked[0]).isEqualTo(3);
  }
}
