package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.openqa.selenium.OutputType;

/**
 * Takes the documentation's pictures of a demo that runs, and only when it is asked to:
 *
 * <pre>
 * ./meshspan demo            # elsewhere, for three minutes
 * ./mvnw -pl integration-tests/ui -am test -Dtest=DocumentationScreenshots -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dscreenshots.of=http://localhost:16686
 * </pre>
 */
@EnabledIfSystemProperty(named = DocumentationScreenshots.OF, matches = "http.+")
final class DocumentationScreenshots {
  static final String OF = "screenshots.of";

  private static final Path IMAGES = Path.of("..", "..", "docs", "images");
  private static final int MOST_BYTES = 150_000;

  private final Chromium chromium = Chromium.start(1280, 720);
  private final Person person = new Person(path -> System.getProperty(OF) + path, chromium);

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
    chromium.resize(1280, 720);
  }

  @AfterEach
  void leave() {
    chromium.close();
  }

  @Test
  void whatAMeshDoes() throws IOException {
    person.opens("/traces");
    person.sees("Requests 200");
    take("traces");
  }

  @Test
  void aMessageOverSeveralNodes() throws IOException {
    opensTheFirst("mesh.message_forward", "&tags=mesh.message.hop%3D3");
    chooses("mesh.message_forward");
    take("message");
  }

  @Test
  void aRoundOfLearning() throws IOException {
    opensTheFirst("federation.invite", "");
    chooses("fl.aggregation");
    take("round");
  }

  @Test
  void aProposalThatIsCarriedOut() throws IOException {
    opensTheFirst("dao.proposal_execute", "");
    chooses("dao.proposal_execute");
    take("proposal");
  }

  @Test
  void whyANodeDidSomething() throws IOException {
    opensTheFirst("mape_k.cycle", "&tags=mape_k.cycle.outcome%3Dhealed");
    chooses("mape_k.plan");
    chromium.resize(1280, 960); // the reason stands below what was decided
    take("healed");
  }

  /** Needs a demo with faults. */
  @Test
  void incidents() throws IOException {
    person.opens("/diagnosis");
    person.waits("all(document, 'mark-chart').length > 0");
    take("diagnosis");
  }

  @Test
  void theOverviewAndRaft() throws IOException {
    chromium.resize(1280, 860);
    person.opens("/");
    person.sees("Newest requests");
    take("overview");
    person.opens("/protocols/raft?range=5m");
    person.sees("Roles and terms");
    take("raft");
  }

  /** From the first view to the newest fault of each kind, into {@code target/faults}. */
  @Test
  void faults() throws IOException {
    Path folder = Files.createDirectories(Path.of("target", "faults"));
    chromium.resize(1280, 1100);
    person.opens("/diagnosis?range=24h&live=off");
    person.sees("What to check");
    for (Object kind :
        (List<?>)
            person.ask("[...new Set(all(document, '.kind').map(each => each.textContent))]")) {
      person.opens("/?range=24h&live=off");
      person.clicks(".incidents a[href='/diagnosis']");
      String title = "all(document, '.kind').find(each => each.textContent === '" + kind + "')";
      person.waits(title + " !== undefined");
      person.does(title + ".closest('article').querySelector('h2 a').click()");
      person.waits("all(document, 'article').length === 1");
      person.clicks(".actions a");
      person.seesNoMore("What to check");
      person.waits("all(document, 'mark-chart, trace-waterfall').length > 0");
      Files.write(
          folder.resolve(kind + ".png"),
          FewColours.of(chromium.driver().getScreenshotAs(OutputType.BYTES)));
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

  private void take(String name) throws IOException {
    byte[] picture = FewColours.of(chromium.driver().getScreenshotAs(OutputType.BYTES));
    assertThat(picture).hasSizeLessThan(MOST_BYTES);
    Files.write(IMAGES.resolve(name + ".png"), picture);
  }
}
