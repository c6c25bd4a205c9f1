package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

/** What holds for every view of the page. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class WholePageTest {
  private final Person person;
  private final Chromium chromium;

  WholePageTest(Person person, Chromium chromium) {
    this.person = person;
    this.chromium = chromium;
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @Test
  void aHostileNameIsTextEverywhere() {
    person.opens("/traces");
    person.sees(MeshTraces.HOSTILE);
    person.opens("/trace/" + MeshTraces.HOSTILE_ID + "?span=0000000000000001");
    person.sees("Error " + MeshTraces.HOSTILE + " on <b>node</b>: " + MeshTraces.HOSTILE);
    assertThat(person.count("img")).isZero();
    assertThat(person.count("b")).isZero();
    assertThat(person.ask("window.wasHere ?? 'never'")).isEqualTo("never");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void everythingGoesByKeyboard() {
    person.opens("/traces");
    person.sees("96 traces");
    person.presses("j");
    person.presses("j");
    person.presses(Keys.ENTER);
    person.seesAtAddress("/trace/");
    person.opens("/trace/" + MeshTraces.HEALING);
    person.sees("mape_k.cycle");
    person.presses("j");
    person.seesAtAddress("span=0000000000000001");
    person.presses(Keys.ARROW_LEFT);
    person.seesAtAddress("closed=0000000000000001");
    person.waits("all(document, '[role=row]').length === 1");
    person.presses(Keys.ARROW_RIGHT);
    person.waits("all(document, '[role=row]').length === 9");
    person.presses("v");
    person.seesAtAddress("view=table");
    person.presses("?");
    person.sees("Next, previous error");
    person.presses(Keys.ESCAPE);
    person.seesNoMore("Next, previous error");
    person.presses("g");
    person.sees("96 traces");
  }

  @Test
  void aKeyThatComesBeforeAClosedDialogLostTheFocusStillCounts() {
    person.opens("/trace/" + MeshTraces.HEALING);
    person.sees("mape_k.cycle");
    person.presses("?");
    person.sees("Next, previous error");
    person.does(
        """
        const dialog = all(document, 'dialog')[0];
        dialog.close();
        dialog.querySelector('button').dispatchEvent(
          new KeyboardEvent('keydown', {key: 'g', bubbles: true, composed: true}));
        """);
    person.sees("96 traces");
  }

  @Test
  void nothingScrollsSidewaysAt390Pixels() {
    chromium.resize(390, 844);
    for (String path :
        new String[] {
          "/traces",
          "/services",
          "/trace/" + MeshTraces.HEALING,
          "/trace/" + MeshTraces.HOSTILE_ID + "?span=0000000000000001",
          "/trace/" + MeshTraces.MESSAGE + "?span=0000000000000001&view=table"
        }) {
      person.opens(path);
      person.waits("all(document, 'trace-list, trace-waterfall, [aria-label=Calls]').length === 1");
      assertThat(person.ask("document.scrollingElement.scrollWidth")).as(path).isEqualTo(390L);
    }
  }

  @Test
  void lightAndDarkFollowTheSystemAndTheSwitch() {
    person.opens("/traces");
    person.sees("96 traces");
    Object light = person.ask("getComputedStyle(document.documentElement).backgroundColor");
    person.presses("t");
    person.waits("document.documentElement.dataset.theme === 'dark'");
    Object dark = person.ask("getComputedStyle(document.documentElement).backgroundColor");
    assertThat(dark).isNotEqualTo(light);
    person.opens("/traces");
    person.waits("document.documentElement.dataset.theme === 'dark'");
    person.resetsBrowser();
    chromium.prefers(Chromium.Scheme.DARK);
    person.opens("/traces");
    person.sees("96 traces");
    assertThat(person.ask("getComputedStyle(document.documentElement).backgroundColor"))
        .isEqualTo(dark);
  }
}
