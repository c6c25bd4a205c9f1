package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Did my spans arrive? */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class IngestPageTest {
  private static final String BATCH =
      """
      {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"%s"}}]},
      "scopeSpans":[{"spans":[{"traceId":"%032x","spanId":"%016x","name":"work","startTimeUnixNano":"%s","endTimeUnixNano":"%4$s"}]}]}]}
      """;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Client client = new Client(page.backend());
  private final Person person;

  IngestPageTest(Chromium chromium) {
    person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  private static String batch(String service, int trace, long millisAgo) {
    return BATCH.formatted(service, trace, 1, (System.currentTimeMillis() - millisAgo) + "000000");
  }

  @Test
  void aSenderAppearsWhileThePageIsOpenAndLeadsToItsTracesEvenIfItsClockIsBehind() {
    person.watches("/health");
    person.types("input[name=filter]", "LATE");
    person.sees("Send OTLP to port");

    assertThat(client.postJson(batch("other", 1, 0)).statusCode()).isEqualTo(200);
    assertThat(client.postJson(batch("late-clock", 2, 3 * 3_600_000)).statusCode()).isEqualTo(200);

    person.sees("late-clock Sending");
    person.sees("dated");
    assertThat(person.count("[aria-label=Senders] tbody tr")).isOne();
    person.clicks("[aria-label=Senders] a");
    person.seesAtAddress("/traces?service=late-clock&from=");
    person.sees("1 trace");
  }

  @Test
  void whatWasRefusedOrDroppedIsShownWithItsSenderAndReason() {
    assertThat(client.postJson("{").statusCode()).isEqualTo(400);
    client.postJson(batch("broken", 0, 0));
    client.post(
        batch("lima", 3, 0).getBytes(UTF_8),
        "Content-Type",
        "application/json",
        "Meshspan-Exporter",
        "id=1,pending=120,queue_full=3");

    person.opens("/health");

    person.sees("Refused 1 and 1 whole request Dropped by senders 3");
    person.sees("broken Refused none 0 0 trace id is not 16 bytes, or all zero 1");
    person.sees("1 0 queue full 3 120");
    person.sees("Requests over otlp http");
    person.sees("Store Memory");
  }

  @Test
  void aSenderIsSilentAfterAMinuteAndTheStoreCountsIfAnotherBackendGetsItsSpans() {
    person.switchesTo("/health");
    String states =
        """
        m.senders(
          [{service: 'ancient'}, {service: 'moved', lastSpanUnixNano: '9990e9'},
           {service: 'stopped', lastSpanUnixNano: '9900e9'}, {service: 'ahead', lastSpanUnixNano: '9990e9'}],
          {maxSilenceNano: '65e9', exporters: [], arrivals: [
            {service: 'moved', lastReceivedUnixNano: '9000e9', lastSpanUnixNano: '8999e9'},
            {service: 'ahead', lastReceivedUnixNano: '9700e9', lastSpanUnixNano: '9990e9'}]},
          1e7).map(each => `${each.service} ${each.state}`).join()""";

    assertThat(person.model("senders", states))
        .isEqualTo("ahead Silent,stopped Silent,moved Sending,ancient Silent");
  }
}
