package io.meshspan.backend.receive.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Clock;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExporterReportsTest {
  private static final List<Span> BATCH =
      List.of(Span.builder(new TraceId(1, 2), new SpanId(3), "a").times(1, 2).build());

  private final ExporterReports reports = new ExporterReports(Clock.systemUTC());

  @Test
  void theLatestReportOfEachExporterIsKept() {
    reports.add("id=1,pending=5", BATCH);
    reports.add("id=2,pending=7", BATCH);
    reports.add("id=1, pending=0, queue_full=3, later=\"text\"", BATCH);

    assertThat(reports.latest())
        .extracting(each -> each.pending() + " " + each.lost())
        .containsExactly("7 {}", "0 {queue_full=3}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ",",
        "pending=1",
        "id=1",
        "id=,pending=1",
        "id=1,pending=-1",
        "id=1,pending=99999999999999999999"
      })
  void anInvalidHeaderIsIgnored(String header) {
    reports.add(header, BATCH);

    assertThat(reports.latest()).isEmpty();
  }

  @Test
  void mutatedHeadersNeverFailARequestAndTakeBoundedMemory() {
    Random random = new Random(24);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder header =
          new StringBuilder("id=%x,pending=12,refused=999999999999999999".formatted(i));
      header.insert(random.nextInt(header.length()), "09,= az-\u00e9".charAt(random.nextInt(9)));
      reports.add(header.toString(), i % 10 == 0 ? List.of() : BATCH);
    }

    assertThat(reports.latest()).hasSize(ExporterReports.MAX_EXPORTERS);
  }
}
