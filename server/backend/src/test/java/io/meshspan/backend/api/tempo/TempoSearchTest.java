package io.meshspan.backend.api.tempo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.common.QueryParams;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.query.QueryService;
import io.meshspan.query.traceql.MatchedTrace;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TempoSearchTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{span.thread.id = 7}",
        "{span.ebpf.thread.id = 7}",
        "{.\"order id\" = 7}",
        "{span.\"a\\\"b\" = 7}",
        "{} | max(span.thread.id) = 7"
      })
  void findsAnAttributeOfASegmentByEachOfItsNamesAndSpellings(String query) throws IOException {
    Span span =
        Span.builder(new TraceId(1, 1), new SpanId(1), "ebpf.probe")
            .times(2_000_000_000, 2_000_000_001)
            .attributes(
                List.of(
                    Attribute.of("thread.id", 7),
                    Attribute.of("order id", 7),
                    Attribute.of("a\"b", 7)))
            .build();
    assertThat(search(query, span)).hasSize(1);
  }

  @Test
  void findsAnAttributeOfASegmentThatIsStoredUnderItsEarlierName() throws IOException {
    Span span =
        Span.builder(new TraceId(1, 1), new SpanId(1), "mesh.message_forward")
            .times(2_000_000_000, 2_000_000_001)
            .attributes(List.of(Attribute.of("mesh.message.id", "m")))
            .build();
    assertThat(search("{span.messaging.message.id = \"m\"}", span)).hasSize(1);
  }

  private List<MatchedTrace> search(String query, Span span) throws IOException {
    List<MatchedTrace> found = new ArrayList<>();
    try (DiskStore store =
        DiskStore.open(directory, DiskStoreOptions.standard().memTableSpans(1))) {
      store.append(List.of(span));
      await().until(() -> store.segmentSpans() == 1);
      TempoSearch.of(new QueryParameters(QueryParams.of("q", query, "start", "1", "end", "3")))
          .run(QueryService.of(store), found::add);
    }
    return found;
  }
}
