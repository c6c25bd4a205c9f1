package io.meshspan.backend.diagnosis;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.query.FamilyCounts;
import io.meshspan.query.QueryService;
import io.meshspan.query.changes.Change;
import io.meshspan.query.changes.ChangeReport;
import io.meshspan.query.changes.ChangeType;
import io.meshspan.query.changes.Focus;
import io.meshspan.query.heatmap.Heatmap;
import io.meshspan.query.heatmap.MatchingSpans;
import io.meshspan.query.protocols.Rates;
import io.meshspan.query.services.Component;
import io.meshspan.query.services.Figures;
import io.meshspan.query.services.ServiceDetails;
import io.meshspan.query.services.ServiceMap;
import io.meshspan.query.services.StoredSenders;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The diagnosis, the views of services, the heatmap and change reports agree on failures. */
final class FailedRequestsTest {
  private static final long SECOND = 1_000_000_000L;

  /** The diagnosis gives the error share of the current slot of this length, and of six more. */
  private static final long SLOT = 5 * SECOND;

  private final List<SpanStore> stores = new ArrayList<>();
  private final Diagnosis diagnosis =
      new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);

  private record Peak(double share, long at) {}

  @AfterEach
  void close() {
    stores.forEach(SpanStore::close);
  }

  /** Stores the spans that have ended by this time. */
  private QueryService storedAt(long time, List<Span> spans) {
    List<Span> ended = spans.stream().filter(each -> each.endEpochNanos() <= time).toList();
    SpanStore store = new MemoryStore(new StoreLimits(1_000_000, 100_000, 1 << 30));
    stores.add(store);
    store.append(ended);
    QueryService queries = QueryService.of(store).withScanTime(Duration.ofHours(1));
    queries.nodes().observe(ended);
    return queries;
  }

  /** Returns the highest error share that the diagnosis shows for each service that has one. */
  private Map<String, Peak> play(List<Span> spans) {
    Map<String, Peak> peaks = new HashMap<>();
    long end = spans.get(spans.size() - 1).endEpochNanos() + 10 * SECOND;
    int next = 0;
    for (long now = Playback.START; now < end; now += SECOND) {
      List<Span> batch = new ArrayList<>();
      while (next < spans.size() && spans.get(next).endEpochNanos() <= now) {
        batch.add(spans.get(next++));
      }
      diagnosis.observe(batch, now);
      var unused = diagnosis.evaluate(now);
      for (Vitals service : diagnosis.vitals(now).all()) {
        for (Figure figure : service.figures()) {
          if (figure.name() == Figure.Name.ERROR_SHARE && figure.value().isPresent()) {
            Peak peak = new Peak(figure.value().getAsDouble(), now);
            peaks.merge(service.name(), peak, (a, b) -> b.share() > a.share() ? b : a);
          }
        }
      }
    }
    return peaks;
  }

  private static Map<String, Figures> services(QueryService queries, TimeRange range) {
    return ServiceMap.of(queries, range).nodes().stream()
        .filter(each -> each.component().type() == Component.Type.SERVICE)
        .collect(toMap(ServiceMap.Node::name, ServiceMap.Node::figures));
  }

  private static List<String> errorLines(QueryService queries, String service, TimeRange range) {
    return ChangeReport.of(queries, range, Optional.of(service), List.of(), Focus.NONE)
        .changes()
        .stream()
        .filter(each -> each.type() == ChangeType.FAILING)
        .map(Change::text)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("io.meshspan.diagnosis.Recording#all")
  void allPartsAgreeOnARecording(Path recording) throws IOException {
    List<Span> spans = Recording.read(recording, Recording.nameOf(recording), Playback.START);
    long end = spans.get(spans.size() - 1).endEpochNanos();
    Map<String, Peak> peaks = play(spans);
    TimeRange all = new TimeRange(Playback.START, end);
    QueryService queries = storedAt(end, spans);
    Map<String, Figures> whole = services(queries, all);

    peaks.forEach(
        (service, peak) -> {
          assertThat(whole.get(service).errors() > 0).as(service).isEqualTo(peak.share() > 0);
          if (peak.share() < 0.1) {
            return;
          }
          // The diagnosis counts a request up to 7 s after its end, and the views at its start.
          long from = (peak.at() / SLOT - 6) * SLOT;
          assertThat(LongStream.rangeClosed(0, 7).map(delay -> delay * SECOND))
              .as(service)
              .anySatisfy(
                  delay -> {
                    List<Span> recent =
                        spans.stream().filter(it -> it.endEpochNanos() >= from - delay).toList();
                    Figures viewed =
                        services(storedAt(peak.at() - delay, recent), all).get(service);
                    assertThat(viewed.errors() / viewed.count())
                        .isCloseTo(peak.share(), within(0.05));
                  });
          TimeRange range = new TimeRange(peak.at() - 60 * SECOND, peak.at());
          if (services(queries, range).get(service).errors() < 2) {
            return; // a single failure is no change
          }
          assertThat(errorLines(queries, service, range))
              .as(service)
              .anyMatch(it -> it.contains(" failed "));
        });
  }

  /** One of two routes gets an error code from the fifth minute on. Its spans have no route. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          UNSET, status,                   200, 500,           failed 240 of 240 times: HTTP 500
          UNSET, grpc.status_code,         OK,  INTERNAL,      failed 240 of 240 times: RPC status INTERNAL
          ERROR, rpc.response.status_code, OK,  Internal,      failed 240 of 240 times: RPC status INTERNAL
          ERROR, rpc.status_code,          OK,  SERVICE_ERROR, failed 240 of 240 times: RPC status SERVICE_ERROR
          ERROR, rpc.status_code,          OK,  NOT_FOUND,     was rejected 240 of 240 times: RPC status NOT_FOUND
          ERROR, http.status_code,         200, 401,           was rejected 240 of 240 times: HTTP 401
          """)
  void allPartsCountTheSameFailuresOfTheSameRoute(
      Status.Code status, String key, String good, String bad, String line) {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 1_440; i++) {
      boolean isBad = i >= 960 && i % 2 == 0;
      long start = Playback.START + i * SECOND / 4;
      spans.add(
          Span.builder(new TraceId(1, i + 1), new SpanId(1), "GET")
              .kind(SpanKind.SERVER)
              .resource(Resource.ofService("shop"))
              .times(start, start + SECOND / 100)
              .status(isBad ? new Status(status, "") : Status.UNSET)
              .attributes(
                  List.of(
                      Attribute.of("url.path", i % 2 == 0 ? "/orders/" + i : "/cart"),
                      Attribute.of(key, isBad ? bad : good)))
              .build());
    }
    boolean isFailure = line.startsWith("failed");
    int failures = isFailure ? 240 : 0;
    TimeRange range = new TimeRange(Playback.START + 200 * SECOND, Playback.START + 360 * SECOND);
    QueryService queries = storedAt(Long.MAX_VALUE, spans);

    assertThat(play(spans).get("shop").share()).isCloseTo(isFailure ? 0.5 : 0, within(0.01));
    assertThat(diagnosis.findings())
        .filteredOn(each -> !each.report().kind().equals("refused-requests"))
        .hasSize(isFailure ? 1 : 0)
        .allSatisfy(each -> assertThat(each.report().sentence()).contains("GET /orders/{id}"));
    assertThat(
            ServiceDetails.of(queries, "shop", range, any -> range.startEpochNanos()).operations())
        .extracting(each -> each.name() + " " + (int) each.summary().figures().errors())
        .containsExactlyInAnyOrder("GET /orders/{id} " + failures, "GET /cart 0");
    SpanPredicate route = SpanPredicate.ofOperation("GET /orders/{id}");
    Heatmap heatmap =
        Heatmap.of(
            MatchingSpans.of(queries, range, route, List.of(), MatchingSpans.Subset.ALL), 10);
    assertThat(List.of(heatmap.spanCount(), heatmap.errorCount()))
        .containsExactly(320L, (long) failures);
    assertThat(StoredSenders.of(queries, range).senders().get(0).errorCount()).isEqualTo(failures);
    assertThat(FamilyCounts.of(queries, range).families())
        .extracting(each -> each.spanCount() + " " + each.errorCount())
        .containsExactly("640 " + failures);
    for (Rates.By by : Rates.By.values()) {
      assertThat(
              Rates.of(queries, range, by, Optional.empty()).groups().values().stream()
                  .flatMap(group -> group.cells().values().stream())
                  .mapToLong(step -> step.errorCount)
                  .sum())
          .isEqualTo(failures);
    }
    assertThat(errorLines(queries, "shop", range))
        .singleElement()
        .asString()
        .startsWith(line.replaceFirst("(.*): (.*)", "$2: GET /orders/{id} $1"));
  }
}
