package io.meshspan.query.changes;

import static io.meshspan.query.changes.Script.attributes;
import static io.meshspan.query.changes.Script.every;
import static io.meshspan.query.changes.Script.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OperationChangesTest {
  private static final Status FAILED = new Status(Status.Code.ERROR, "pool is closed");

  private final Script script = new Script();
  private long trace = 1_000_000;

  /** A request to web that calls stock. Returns the three spans from the top. */
  private List<SpanBuilder> request(double second, double stockSeconds) {
    SpanBuilder web = script.span(++trace, second, stockSeconds + 0.004, "web a", "POST /orders");
    SpanBuilder call = script.span(trace, second + 0.001, stockSeconds + 0.002, "web a", "GET");
    SpanBuilder stock = script.span(trace, second + 0.002, stockSeconds, "stock a", "GET /stock");
    return List.of(
        web.kind(SpanKind.SERVER),
        call.kind(SpanKind.CLIENT).parent(Optional.of(web.build().spanId())),
        stock.kind(SpanKind.SERVER).parent(Optional.of(call.build().spanId())));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void randomArrivalsLatenciesAndRareFailuresAreNoChange(long seed) {
    Random random = new Random(seed);
    for (double second = 0; second < Script.END; second += random.nextExponential() / 5) {
      List<SpanBuilder> spans = request(second, 0.02 * Math.exp(random.nextGaussian()));
      if (random.nextInt(100) == 0) {
        spans.forEach(each -> each.status(FAILED));
      }
    }

    assertThat(script.text()).contains("Nothing has changed. Unchanged: operations (3).");
  }

  @Test
  void aFailureThatIsPassedOnIsOneLineAtItsOrigin() {
    every(
        1,
        second ->
            request(second, 0.01).forEach(it -> it.status(second < 330 ? Status.UNSET : FAILED)));

    assertThat(script.lines())
        .containsExactly(
            "08:05:30.0 failing stock: pool is closed: GET /stock failed 70 of 70 times. Also in its callers: POST /orders of web");
    assertThat(script.report().changes().get(0).trace()).isPresent();
  }

  @Test
  void manyClientErrorsDoNotHideFailures() {
    every(
        0.25,
        second -> {
          int status = second % 0.5 != 0 ? 404 : second >= 330 && second % 1 == 0 ? 500 : 200;
          script.span(second, "shop a", "GET /cart", "status=" + status);
        });

    assertThat(script.lines())
        .singleElement()
        .asString()
        .contains("HTTP 500: GET /cart failed 70 of 2");
  }

  @Test
  void aRouteThatTurnsToClientErrorsIsRejected() {
    every(1, at -> script.span(at, "shop a", "GET /cart", "status=" + (at < 330 ? 200 : 401)));

    assertThat(script.lines())
        .singleElement()
        .asString()
        .endsWith("HTTP 401: GET /cart was rejected 70 of 70 times");
  }

  @Test
  void aDelayIsOneLineWhereTheTimeIsSpent() {
    every(1, second -> request(second, second >= 330 && second < 360 ? 0.5 : 0.01));

    assertThat(script.lines())
        .containsExactly(
            "08:05:30.0 slower stock: GET /stock: 10 ms → 500 ms on average, 30 of 30 slow. Also in its callers: POST /orders of web (until 08:06:00)");
  }

  @Test
  void slowRequestsAreSetApartByTheirAttributes() {
    every(
        0.25,
        second -> {
          boolean isOfAcme = second % 1 == 0;
          script
              .span(++trace, second, isOfAcme && second >= 330 ? 0.8 : 0.01, "web a", "GET /")
              .attributes(attributes("tenant=" + (isOfAcme ? "acme" : "t" + trace % 7)));
        });

    assertThat(script.lines()).singleElement().asString().endsWith("with tenant=acme");
  }

  @Test
  void aJobThatStopsTakesItsCallsWithIt() {
    every(1, second -> script.span(second, "shop a", "GET /", ""));
    for (int second = 0; second < 330; second += 3) {
      Span job = script.span(++trace, second, 0.1, "shop a", "Feed.refresh").build();
      script.span(trace, second, 0.05, "shop a", "UPDATE prices").parent(Optional.of(job.spanId()));
    }

    assertThat(script.lines())
        .containsExactly(
            "08:05:27.0 stopped shop: Feed.refresh: 0.33/s → 0/s, with its child spans UPDATE prices");
  }

  @Test
  void aFloodComesBeforeANewOperation() {
    every(1, second -> script.span(second, "shop a", "GET /", ""));
    for (int i = 0; i < 600; i++) {
      script.span(340 + i / 10.0, "shop a", "GET /", "");
      script.span(320 + i / 10.0, "shop a", "GET /export", "");
    }

    assertThat(script.lines())
        .containsExactly(
            "08:05:40.0 more shop: GET /: 1/s → 11/s",
            "08:05:20.0 new shop: GET /export, 600 times, 10 ms on average");
  }

  @Test
  void refusedRequestsCountAsFailures() {
    every(
        1,
        second ->
            script.span(
                second,
                "web a",
                "GET /",
                "http.response.status_code=" + (second < 350 ? 200 : 403)));

    assertThat(script.lines())
        .singleElement()
        .asString()
        .endsWith("HTTP 403: GET / was rejected 50 of 50 times");
  }

  @Test
  void aReplicaThatWasAlwaysSlowDiffersFromItsPeers() {
    for (String node : List.of("a", "b", "c")) {
      double seconds = node.equals("c") ? 0.3 : node.equals("b") ? 0.011 : 0.01;
      every(1, second -> script.span(++trace, second, seconds, "web " + node, "GET /"));
    }

    assertThat(script.lines())
        .containsExactly(
            "throughout differs web c: GET / takes 300 ms on average, but 10 ms on peers");
  }

  @Test
  void anEarlierIncidentIsNotTheBaseline() {
    every(
        1,
        second -> {
          boolean fails = (second >= 100 && second < 250) || second >= 330;
          script.span(second, "web a", "GET /", "").status(fails ? FAILED : Status.UNSET);
        });
    List<TimeRange> incident = List.of(new TimeRange(nanos(100), nanos(250)));

    assertThat(script.lines()).singleElement().asString().contains("throughout", "(before: 50 %)");
    assertThat(script.report(Optional.empty(), incident).changes().get(0).sentence())
        .startsWith("08:05:30.0 failing")
        .doesNotContain("before");
  }

  @Test
  void aReportOnAServiceHasNoOther() {
    every(1, second -> request(second, second < 330 ? 0.01 : 0.5));

    ChangeReport report = script.report(Optional.of("web"), List.of());

    assertThat(report.nodes()).containsExactly("web");
    assertThat(report.changes()).singleElement().extracting(Change::where).isEqualTo("web");
  }

  @Test
  void theTextOfALogRecordCanBeLeftOut() {
    every(1, second -> script.span(second, "web a", "GET /", ""));
    String logged = LogSpans.SEVERITY + "=WARN; " + LogSpans.MESSAGE + "=No card for Ada";
    script
        .span(350.5, "web a", "GET /", "")
        .events(List.of(new Event("log", nanos(350.5), attributes(logged), 0)));

    assertThat(script.text()).contains("WARN in GET /", "No card for Ada");
    assertThat(script.report().withoutLogTexts().text(ZoneOffset.UTC))
        .contains("WARN in GET /")
        .doesNotContain("Ada");
  }

  @Test
  void spansThatHaveNotEndedYetAreNoStop() {
    for (int second = 0; second + 30 < Script.END; second++) {
      script.span(++trace, second, 30, "shop a", "export");
      script.span(second * 1.08, "shop a", "GET /", "");
    }

    assertThat(script.lines()).isEmpty();
  }

  @Test
  void rareOperationsAndAnEarlyBurstHaveNotStopped() {
    Random random = new Random(1);
    every(1, second -> script.span(second, "shop a", "GET /", ""));
    for (int i = 0; i < 300; i++) {
      script.span(i / 5.0, "shop a", "warm up", "");
      for (double second = 0; second < Script.END; second += 40 * random.nextExponential()) {
        script.span(second, "shop a", "GET /" + i, "");
      }
    }

    assertThat(script.lines()).isEmpty();
  }

  @Test
  void onlyTheNodeWhoseRateFellIsNamed() {
    every(1, second -> script.span(second, "shop b", "GET /", ""));
    every(1, second -> script.span(second, "shop a", "GET /", ""));
    for (int i = 0; i < 6_600; i++) {
      script.span(i / 20.0, "shop a", "GET /", "");
    }

    assertThat(script.lines())
        .singleElement()
        .asString()
        .contains("fewer shop a: GET /: 21/s → 1/s");
  }

  @Test
  void replicasThatAreReplacedHaveNotStopped() {
    every(
        0.5,
        second -> {
          for (int i = 0; i < 3; i++) {
            script.span(second, "shop " + (second < 310 + 25 * i ? "old" : "new") + i, "GET /", "");
          }
        });

    assertThat(script.report().changes())
        .map(Change::type)
        .doesNotContain(ChangeType.STOPPED, ChangeType.FEWER);
  }

  @Test
  void failuresThatBecomeMoreFrequentHaveAnOnset() {
    every(
        0.25,
        second ->
            script
                .span(second, "web a", "GET /", "")
                .status(second >= 330 || second % 2.5 < 0.6 ? FAILED : Status.UNSET));

    assertThat(script.lines()).singleElement().asString().startsWith("08:05:30.0 failing");
  }

  @Test
  void aNewErrorIsFoundAmongRoutineWarnings() {
    every(
        0.1,
        second -> {
          String severity = second > 350 && second < 350.35 ? "=ERROR" : "=WARN";
          script
              .span(second, "web a", "GET /", "")
              .events(
                  List.of(
                      new Event(
                          "log", nanos(second), attributes(LogSpans.SEVERITY + severity), 0)));
        });

    assertThat(script.lines()).singleElement().asString().contains("ERROR in GET /, 3 times");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          user.email                        | ada@example.com              | …
          http.request.header.authorization | Bearer ada                   | …
          db.query.text                     | SELECT * FROM t WHERE n='ada' | SELECT * FROM t WHERE n=?
          url.full                          | http://ada:pw@shop/cart?ada  | /cart
          """)
  void personalValuesAreLeftOut(String key, String value, String shown) {
    every(
        1,
        second ->
            script
                .span(second, "web a", "GET /", key + "=" + (second < 330 ? "other" : value))
                .status(second < 330 ? Status.UNSET : FAILED));

    assertThat(script.lines())
        .singleElement()
        .asString()
        .contains(key + "=" + shown)
        .doesNotContain("ada");
  }

  @Test
  void aChartHasTheBaselineAndTheRange() {
    every(1, second -> request(second, second < 330 ? 0.01 : 0.5));

    List<Float> millis = script.report().changes().get(0).chart().values();

    assertThat(millis).hasSize(200).startsWith(10f).endsWith(500f);
  }

  @Test
  void aFailureThatRecursIsComparedWithTheTimeWithoutItsIncident() {
    every(
        1,
        second ->
            script
                .span(second, "web a", "GET /", "")
                .status(second < 100 || second >= 330 ? FAILED : Status.UNSET));
    TimeRange earlier = new TimeRange(Script.nanos(0) - 20 * Window.SECOND, Script.nanos(100));

    assertThat(script.report(Optional.empty(), List.of(earlier)).changes())
        .extracting(Change::sentence)
        .containsExactly("08:05:30.0 failing web: pool is closed: GET / failed 70 of 70 times");
  }

  @Test
  void manyNewOperationsDoNotDisplaceAFailure() {
    every(
        1,
        second ->
            script
                .span(second, "web a", "GET /", "")
                .status(second >= 330 ? FAILED : Status.UNSET));
    for (int i = 0; i < 2_500; i++) {
      script.span(310 + i / 250, "web a", "GET /item/n" + i % 250, "");
    }

    assertThat(script.text())
        .contains("GET / failed 70 of 70 times", "Some operations were not compared.");
  }

  @Test
  void aSharedLineLastsAsLongAsAnyOfItsOperationsFails() {
    every(
        1,
        second -> {
          script
              .span(second, "web a", "GET /a", "")
              .status(second >= 320 && second < 330 ? FAILED : Status.UNSET);
          script.span(second, "web a", "GET /b", "").status(second >= 325 ? FAILED : Status.UNSET);
        });

    assertThat(script.lines()).singleElement().asString().endsWith("Likewise: GET /b");
  }

  @Test
  void aBurstAtTheEndOfTheBaselineIsNoRateThatFalls() {
    every(1, second -> script.span(second, "shop a", "GET /", ""));
    for (int i = 0; i < 200; i++) {
      script.span(i < 100 ? 288 : 298, "shop a", "Report.send", "");
    }

    assertThat(script.lines()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"client.address", "net.peer.ip", "source.address"})
  void theAddressOfAClientThatFailsIsNotShown(String key) {
    every(
        0.5,
        second -> {
          boolean isFailed = second >= 330 && second % 1 == 0;
          script
              .span(second, "web a", "GET /", key + "=203.0.113." + (isFailed ? 77 : ++trace % 9))
              .status(isFailed ? FAILED : Status.UNSET);
        });

    assertThat(script.lines()).singleElement().asString().endsWith("with " + key + "=…");
  }
}
