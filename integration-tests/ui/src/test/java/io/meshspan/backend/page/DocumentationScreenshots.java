package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.KafkaTraces;
import io.meshspan.backend.SlowTraces;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.openqa.selenium.OutputType;

/**
 * Takes the manual's pictures on request. A method's prefix names what must be running:
 *
 * <ul>
 *   <li>{@code mesh}: {@code meshspan demo}, after {@code kill leader}, during {@code slow-follower
 *       node-3}
 *   <li>{@code kafka}: {@code meshspan demo kafka}, after {@code partition kafka-3}, during {@code
 *       stuck-partition billing}
 *   <li>{@code shop}: the last step of the tour
 *   <li>{@code scripted}: nothing
 * </ul>
 */
@EnabledIfSystemProperty(named = DocumentationScreenshots.OF, matches = "http.+")
final class DocumentationScreenshots {
  static final String OF = "screenshots.of";

  private static final Path IMAGES = Path.of("..", "..", "docs", "images");
  private static final int WIDTH = 1440;
  private static final int HEIGHT = 800;
  private static final int MOST_BYTES = 150_000;

  private final Chromium chromium = Chromium.start(WIDTH, HEIGHT);
  private final Person person = new Person(path -> System.getProperty(OF) + path, chromium);

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
    chromium.resize(WIDTH, HEIGHT);
  }

  @AfterEach
  void leave() {
    chromium.close();
  }

  @Test
  void meshMessage() throws IOException {
    opensTheFirst("mesh.message_forward", "&tags=mesh.message.hop%3D3");
    chooses("mesh.message_forward");
    take("message");
  }

  @Test
  void meshRoundOfLearning() throws IOException {
    opensTheFirst("federation.invite", "");
    chooses("fl.aggregation");
    take("round");
  }

  @Test
  void meshProposal() throws IOException {
    opensTheFirst("dao.proposal_execute", "");
    chooses("dao.proposal_execute");
    take("proposal");
  }

  @Test
  void meshHealing() throws IOException {
    opensTheFirst("mape_k.cycle", "&tags=mape_k.cycle.outcome%3Dhealed");
    chooses("mape_k.plan");
    chromium.resize(WIDTH, 960); // the reason stands below what was decided
    take("healed");
  }

  @Test
  void meshOverviewAndRaft() throws IOException {
    chromium.resize(WIDTH, 900);
    take("overview", "/", "Newest requests");
    take("raft", "/protocols/raft?range=5m", "Roles and terms");
  }

  @Test
  void meshViews() throws IOException {
    chromium.resize(WIDTH, 680);
    for (String family : "mesh crdt ledger contract dao fl ml spiffe mape_k ebpf".split(" ", -1)) {
      person.opens("/protocols/" + family + "?range=2m");
      person.waits("all(document, '.stats').length > 0");
      take(family + "-view");
    }
  }

  @Test
  void meshTransaction() throws IOException {
    person.opens("/traces?range=40s&operation=ledger.transaction_commit&limit=20");
    person.clicks("a.root");
    person.sees("Critical path");
    take("slow-write");
  }

  @Test
  void kafkaPages() throws IOException {
    person.opens("/");
    person.waits("all(document, '.card .trend path[d*=L]').length > 0");
    take("kafka-overview");
    take("replication", "/brokers?range=5m", "Broker states");
    take("topic", "/topic?name=orders&range=5m", "Readers");
    take("consumers", "/consumers?range=5m", "billing");
    take("traces", "/traces?range=5m&sort=duration&shortest=1s&longest=60s", "traces");
    person.opens("/incidents");
    person.clicks(".incident-rows a[title*='cut off']");
    person.waits("all(document, 'mark-chart').length > 0");
    take("incident");
  }

  @Test
  void shopServices() throws IOException {
    chromium.resize(WIDTH, 640);
    take("services", "/services?range=5m", "Cause");
  }

  @Test
  void scriptedRingAndSlowSpan() throws IOException {
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      Person reader = new Person(page::url, chromium);
      ScriptedRing ring = ScriptedRing.sendTo(page.backend(), 100);
      reader.opens("/protocols/replication?from=" + ring.timeOf(0) + "&to=" + ring.timeOf(40));
      reader.sees("Nodes by data center and rack");
      take("ring");

      var slow = SlowTraces.sendWith(new KafkaTraces(page.backend())).locked();
      chromium.resize(WIDTH, 640);
      reader.opens("/trace/" + slow.traceId() + "?span=" + slow.spanId());
      reader.sees("held by");
      take("slow-span");
    }
  }

  /** A trace that begins with that operation. */
  private void opensTheFirst(String operation, String more) {
    person.opens("/traces?range=1h&operation=" + operation + more);
    String first = "all(document, 'a.root').find(a => a.textContent.includes('" + operation + "'))";
    person.waits(first + " !== undefined");
    person.does(first + ".click()");
    person.seesAtAddress("/trace/");
    person.waits("all(document, '.row').length > 0");
  }

  /** The last one. Rows are in the document as far as they are in view; the trace has all. */
  private void chooses(String operation) {
    String span =
        (String)
            person.ask(
                "all(document, 'trace-view')[0].trace.spans.filter(span => span.name === '"
                    + operation
                    + "').at(-1).spanId");
    String trace = URI.create(person.address()).getPath();
    person.opens(trace + "?span=" + span);
    person.waits("all(document, 'span-detail').length === 1");
  }

  private void take(String name, String path, String text) throws IOException {
    person.opens(path);
    person.sees(text);
    take(name);
  }

  private void take(String name) throws IOException {
    person.waits("all(document, 'nav a').length > 4");
    person.seesNothingLoading();
    person.seesNoMore("Loading the");
    byte[] picture = FewColours.of(chromium.driver().getScreenshotAs(OutputType.BYTES));
    assertThat(picture).hasSizeLessThan(MOST_BYTES);
    Files.write(IMAGES.resolve(name + ".png"), picture);
  }
}
