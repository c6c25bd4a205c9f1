package io.meshspan.query.traceql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Structural operators, which segments evaluate on their columns. */
final class RelativesOnDiskTest {
  private static final List<String> OPERATORS =
      List.of(">", ">>", "<", "<<", "~", "&>", "&>>", "&<", "&<<", "&~", "!>", "!<<", "&&", "||");

  private DiskStore store;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store = DiskStore.open(directory, DiskStoreOptions.standard().memTableSpans(1));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void skipsNoTraceThatMatches(long seed) {
    Random random = new Random(seed);
    List<Span> early = new ArrayList<>();
    List<Span> late = new ArrayList<>();
    for (int trace = 1; trace <= 700; trace++) {
      boolean isSplit = random.nextInt(4) == 0;
      for (Span span : randomTrace(trace, random)) {
        (isSplit && random.nextBoolean() ? late : early).add(span);
      }
    }
    writeSegment(early);
    writeSegment(late);
    List<Trace> all = read(TraceFilter.of(TimeRange.ALWAYS));

    for (String operator : OPERATORS) {
      String other = OPERATORS.get(random.nextInt(OPERATORS.size()));
      for (String text :
          List.of(
              "A " + operator + " B",
              "A " + operator + " A",
              "(A " + operator + " B) " + other + " C",
              "A " + other + " (B " + operator + " C)",
              "{ name != \"C\" } | A " + operator + " B")) {
        TraceQl query = parse(text);
        assertThat(matching(query, candidates(query))).as(text).isEqualTo(matching(query, all));
      }
    }
  }

  @Test
  void readsOnlyTracesWithTheRelation() {
    writeSegment(
        List.of(
            span(1, 1, 0, "A", "x"),
            span(1, 2, 1, "C", "x"),
            span(1, 3, 2, "B", "x"),
            span(2, 1, 0, "B", "x"),
            span(2, 2, 1, "A", "x"),
            span(3, 1, 0, "A", "x")));

    assertThat(candidates(parse("A >> B"))).extracting(each -> each.id().low()).containsExactly(1L);
    assertThat(candidates(parse("A < B"))).extracting(each -> each.id().low()).containsExactly(2L);
    assertThat(candidates(parse("A > B"))).isEmpty();
    assertThat(candidates(parse("A && B"))).hasSize(2);
  }

  /** Some have missing parents, cycles, or spans that share an id. */
  private static List<Span> randomTrace(int trace, Random random) {
    List<Span> spans = new ArrayList<>();
    int size = 1 + random.nextInt(trace % 20 == 0 ? 40 : 8);
    for (int i = 1; i <= size; i++) {
      int id = random.nextInt(12) == 0 ? 1 + random.nextInt(i) : i;
      int parent = random.nextInt(12) == 0 ? random.nextInt(size + 2) : random.nextInt(id);
      String name = List.of("A", "B", "C", "D").get(random.nextInt(4));
      spans.add(span(trace, id, parent == id ? 0 : parent, name, "service-" + i));
    }
    return spans;
  }

  private static Span span(int trace, int id, int parent, String name, String service) {
    return Span.builder(new TraceId(0, trace), new SpanId(id), name)
        .parent(parent == 0 ? Optional.empty() : Optional.of(new SpanId(parent)))
        .times(1_000L * trace + id, 1_000L * trace + 99)
        .resource(Resource.ofService(service))
        .build();
  }

  private void writeSegment(List<Span> spans) {
    store.append(spans);
    await().until(() -> store.segmentSpans() == store.counts().spans());
  }

  /** A capital letter stands for the spans of that name. */
  private static TraceQl parse(String text) {
    return TraceQl.parse(text.replaceAll("(?<!\")[ABC]", "{ name = \"$0\" }"));
  }

  private List<Trace> candidates(TraceQl query) {
    return read(new TraceFilter(TimeRange.ALWAYS, query.requiredPredicate()));
  }

  private List<Trace> read(TraceFilter filter) {
    List<Trace> traces = new ArrayList<>();
    store.scan(
        filter,
        trace -> {
          traces.add(trace);
          return Next.CONTINUE;
        });
    return traces;
  }

  private static List<TraceId> matching(TraceQl query, List<Trace> traces) {
    return traces.stream().filter(each -> query.match(each).isPresent()).map(Trace::id).toList();
  }
}
