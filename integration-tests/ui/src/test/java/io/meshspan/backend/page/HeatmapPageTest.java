package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.KafkaTraces;
import io.meshspan.backend.KafkaTraces.Sent;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/**
 * The heatmap of the Traces page. Of 400 requests, the oldest took 29.8 s, and the 20 of one tenant
 * over a second. A broker's pause is longer than all of them.
 */
@ExtendWith(OpenPage.class)
@Tag("browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HeatmapPageTest {
  private static final String HEATMAP = "all(document, 'duration-heatmap')[0]";

  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;
  private Sent outlier;

  HeatmapPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void sendRequests() {
    page = PageUnderTest.ofNothing();
    KafkaTraces traces = new KafkaTraces(page.backend(), Instant.now().minusSeconds(2_400));
    for (int i = 0; i < 400; i++) {
      boolean isSlow = i % 20 == 10;
      long start = i * 5_000L;
      long end = start + (i == 0 ? 29_800 : isSlow ? 1_500 : 20 + i % 30);
      String attributes = "request.id=r" + i + ",tenant=" + (isSlow ? "acme" : "t" + i % 7);
      Sent request = traces.span(null, "service.name=shop", "GET /cart", start, end, attributes);
      request.as(SpanKind.SPAN_KIND_SERVER);
      outlier = i == 0 ? request : outlier;
    }
    traces.pause(KafkaTraces.broker("east", 1), 0, 60_000, "");
    traces.flush();
    person = new Person(page::url, chromium);
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  @BeforeEach
  void openTheLastHour() {
    person.resetsBrowser();
    person.opens("/traces?range=1h&live=off");
    person.sees("Duration 400 requests");
    person.waits("all(document, 'canvas.heatmap')[0].width > 300");
  }

  /** The height on the canvas of the middle of the row for 1.07 s to 2.15 s. */
  private double slowRow() {
    String middle = "%1$s.grid.y(%1$s.heatmap.buckets.indexOf(31) + 0.5)".formatted(HEATMAP);
    return ((Number) person.ask(middle)).doubleValue();
  }

  @Test
  void theSlowestRequestOfTheWholeRangeIsOneClickAway() {
    person.sees("Limited to the newest 200.");
    assertThat(person.text()).doesNotContain("29.8 s");

    person.clicks(".toggle [value=duration]");

    person.sees("Limited to the slowest 200.");
    assertThat(person.address()).contains("sort=duration");
    assertThat(person.text()).contains("29.8 s").doesNotContain("mesh.node_pause");
    person.clicks("a.root");
    person.seesAtAddress("/trace/" + outlier.traceId());
  }

  @Test
  void aDragListsTheTracesOfAnAreaAndWhatSetsThemApart() {
    person.drags("canvas.heatmap", 60, slowRow(), 1_100, slowRow());

    person.sees("20 traces");
    person.sees("tenant acme selection 100 % rest 0 %");
    assertThat(person.count("button.difference")).isOne();

    person.opens(person.address().substring(page.url("").length()));
    person.sees("Selection 1.07 s to 2.15 s");
    person.clicks("button.difference");
    person.sees("Duration 20 requests");
    assertThat(person.address()).contains("tags=tenant%3Dacme");
    person.presses(Keys.ESCAPE);
    person.seesNoMore("Clear selection");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theKeyboardStartsAtTheSlowestCellAndExtendsASelection() {
    person.does("all(document, '[role=application]')[0].focus()");
    person.presses(Keys.ARROW_UP, Keys.ENTER);
    person.sees("1 trace ");
    person.sees("Select at least 3 traces");

    new Actions(chromium.driver())
        .keyDown(Keys.SHIFT)
        .sendKeys(Keys.END, Keys.DOWN, Keys.DOWN, Keys.DOWN, Keys.DOWN)
        .keyUp(Keys.SHIFT)
        .sendKeys(Keys.ENTER)
        .perform();

    person.sees("21 traces");
  }

  @Test
  void aFingerSelectsAnArea() {
    String canvas = "all(document, 'canvas.heatmap')[0].getBoundingClientRect()";
    double y = ((Number) person.ask(canvas + ".top")).doubleValue() + slowRow();

    touch("touchStart", List.of(Map.of("x", 110, "y", y)));
    touch("touchMove", List.of(Map.of("x", 500, "y", y)));
    touch("touchMove", List.of(Map.of("x", 1_150, "y", y)));
    touch("touchEnd", List.of());

    person.sees("20 traces");
  }

  private void touch(String type, List<Map<String, Object>> points) {
    chromium
        .driver()
        .executeCdpCommand("Input.dispatchTouchEvent", Map.of("type", type, "touchPoints", points));
  }

  @Test
  void aSelectionInAnEarlierLinkIsItsDurationsInItsRange() {
    long now = System.currentTimeMillis() * 1_000_000;

    person.opens(
        "/traces?from=%d&to=%d&shortest=1s&longest=40s&sort=duration"
            .formatted(now - 3_600_000_000_000L, now));

    person.sees("21 traces");
    person.waits("all(document, 'a.root')[0].href.includes('" + outlier.traceId() + "')");
  }
}
