package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import io.meshspan.backend.KafkaTraces;
import io.meshspan.backend.KafkaTraces.Sent;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

/**
 * Finding a cause from traces. Of 600 requests to a shop, 69 fail on one pod. A report took 21 ms,
 * and for most of the range takes 500 ms, since it reads each item by itself.
 */
@ExtendWith(OpenPage.class)
@Tag("browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CausesInTracesTest {
  private static final String REPORTS = "service.name=reports";

  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;
  private Sent slowReport;

  CausesInTracesTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void sendRequests() {
    page = PageUnderTest.ofNothing();
    KafkaTraces traces = new KafkaTraces(page.backend(), Instant.now().minusSeconds(660));
    for (int i = 0; i < 600; i++) {
      long at = i * 1_000L;
      int pod = i < 540 && i % 6 == 0 ? 3 : i % 2;
      boolean isFailed = pod == 3 && i < 69 * 6;
      String attributes =
          "tenant=%s,error.type=%s"
              .formatted(i % 4 == 1 ? "acme" : "t" + i % 3, isFailed ? "Timeout" : "");
      Sent request =
          traces
              .span(
                  null,
                  "service.name=shop,k8s.pod.name=shop-" + pod,
                  "GET /cart",
                  at,
                  at + 20,
                  attributes)
              .as(SpanKind.SPAN_KIND_SERVER);
      if (isFailed) {
        request.span().setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
      }
      slowReport = report(traces, at, i >= 60);
    }
    Sent order = traces.span(null, "service.name=till", "POST /order", 500_000, 500_110, "");
    traces.span(order, "service.name=mailer", "process", 504_990, 505_000, "");
    traces.span(null, "service.name=till", "mesh.node_start", 499_000, 499_000, "");
    traces.flush();
    person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  private static Sent report(KafkaTraces traces, long at, boolean isSlow) {
    Sent request =
        traces
            .span(null, REPORTS, "GET /report", at, at + (isSlow ? 500 : 21), "")
            .as(SpanKind.SPAN_KIND_SERVER);
    for (int i = 0; i < (isSlow ? 4 : 1); i++) {
      String table = i == 0 ? "orders" : "items";
      String query =
          "db.system=postgresql,db.name=%1$s,db.statement=SELECT * FROM %1$s WHERE id > %2$d"
              .formatted(table, at + i);
      traces
          .span(request, REPORTS, "SELECT", at + 150L * i, at + 150L * i + 15, query)
          .as(SpanKind.SPAN_KIND_CLIENT);
    }
    return request;
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  @Test
  void aSlowTraceIsComparedWithOneFromBeforeTheFaultStatementByStatement() {
    person.opens("/trace/" + slowReport.traceId());
    person.sees("reports 5 db");
    person.forgetsComplaints(); // /health/live, which another test ends on, has no icon
    person.does("all(document, 'button').find(each => each.innerText === 'Compare').click()");

    person.sees("GET /report server 21 ms reports 500 ms reports +479 ms");
    person.sees("PostgreSQL orders SELECT * FROM orders WHERE id > ? 15 ms reports 15 ms");
    person.sees(
        "FROM items WHERE id > ? absent 45 ms in total, 3 spans, slowest 15 ms on reports ! added");
    assertThat(person.text()).containsPattern("Baseline: .* 2 spans This trace: .* 5 spans Change");
    person.clicks("p.muted a");
    person.hasAskedFor("operation=GET");
    person.sees("Duration 600 spans");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theFailedRequestsAreComparedWithTheOthers() {
    person.opens("/traces?service=shop&live=off&tags=error%3Dtrue");
    person.sees("69 failed");
    person.clicks("button.error");

    person.sees("k8s.pod.name shop-3 selection 100 % rest 4 %");
    assertThat(person.ask("all(document, 'button.difference strong')[0].innerText"))
        .isEqualTo("shop-3");
    person.sees("69 traces, 69 with errors");
    person.clicks("button.deselect");
    person.seesNoMore("What sets the selection apart");
  }

  @Test
  void theFormAndItsQueryFindTheSameTraces() {
    person.opens("/traces?service=shop&live=off&limit=1000");
    person.types("input[name=tags]", "tenant!=acme");
    person.sees("450 traces");
    assertThat(person.ask("all(document, '[name=query-line]')[0].value"))
        .isEqualTo("{ resource.service.name = \"shop\" && span.tenant != \"acme\" }");

    person.does("all(document, '[name=query-line]')[0].focus()");
    person.presses(Keys.ENTER);

    person.hasAskedFor("q=");
    person.sees("Duration 450 spans");
    person.types("input[name=tags]", "tennant=acme");
    person.sees("No span in this time range has the attribute tennant.");
  }

  @Test
  void aRequestWithALaterConsumerHasOneDurationInBothOrders() {
    person.opens("/traces?service=till&live=off");
    person.sees("2 110 ms");
    person.clicks(".toggle [value=duration]");
    person.hasAskedFor("sort=duration");
    person.sees("2 110 ms");
    person.clicks("a.root");
    person.sees("Duration 5 s request 110 ms");
  }

  @Test
  void aServiceThatBeganInTheRangeShowsItsRateSinceThenAndNotItsStart() {
    person.opens("/service?name=till");

    person.sees("/min since ");
    assertThat(person.text()).contains("POST /order").doesNotContain("mesh.node_start");
  }

  @Test
  void oldTracesAreOneClickAwayAndWrongTimesAndIdsAreNamed() {
    try (PageUnderTest old = PageUnderTest.ofNothing()) {
      TraceScript trace = new TraceScript("%032x".formatted(7), 1_700_000_000_000L);
      trace.span(-1, "shop", "GET /old", "SERVER", 0, 900);
      old.sends(trace);
      Person reader = new Person(old::url, chromium);
      reader.opens("/traces");
      reader.sees("Show the newest traces");
      reader.clicks("page-state button");
      reader.sees("GET /old");

      new Client(old.backend())
          .postJson(
              """
              {"resourceSpans":[{"scopeSpans":[{"spans":[
                {"traceId":"%032x","spanId":"00000000000000a1","name":"a",
                 "startTimeUnixNano":"1800000000000","endTimeUnixNano":"1800000000005"},
                {"traceId":"no-hex","spanId":"00000000000000a2","startTimeUnixNano":"1"}]}]}]}
              """
                  .formatted(8));
      reader.opens("/health");
      reader.sees("spans are dated 1970; write their times in nanoseconds");
      reader.sees("trace id is not 16 bytes");
      reader.opens("/health/live");
    }
  }
}
