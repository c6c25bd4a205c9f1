package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The list of traces in a real Chromium, over a real backend: what a person sees and does. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class SearchPageTest {
  private final Person person;
  private final Chromium chromium;

  SearchPageTest(Person person, Chromium chromium) {
    this.person = person;
    this.chromium = chromium;
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
    person.opens("/traces");
  }

  @Test
  void aSearchWithoutAServiceListsTracesOfEveryFamilyThatSent() {
    person.sees("96 traces");
    assertThat(person.text())
        .contains(
            "raft.commit",
            "mesh.message_forward",
            "mape_k.cycle",
            "crdt.broadcast",
            "2 failed",
            "14.9 ms")
        .containsPattern("14.9 ms (\\S+ )?\\d\\d:\\d\\d:\\d\\d");
    person.hasAskedFor("start=", "end=");
    assertThat(person.lastSearch()).doesNotContain("service=");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theFieldsWriteTheUrlAndTheUrlFillsTheFields() {
    person.types("input[name=service]", "node-4");
    person.seesAtAddress("service=node-4");
    person.waits("all(document, 'a.root').length > 0 && all(document, 'a.root').length < 96");
    person.hasAskedFor("service=node-4");
    person.types("input[name=minDuration]", "1.5ms");
    person.seesAtAddress("minDuration=1.5ms");
    person.opens("/traces?service=node-4&tags=raft.term%3D8&minDuration=2us");
    person.waits("all(document, 'input[name=service]')[0]?.value === 'node-4'");
    person.hasAskedFor("service=node-4", "minDuration=2000ns", "attribute=raft.term%3D+8");
  }

  @Test
  void anInvalidFilterShowsAMessageAndNoTracesWhetherTypedOrLinked() {
    person.sees("96 traces");
    person.types("input[name=minDuration]", "fast");
    person.sees("Min duration: fast is not a duration");
    assertThat(person.count("a.root")).isZero();
    person.opens("/search?tags=error&lookback=2h");
    person.sees("Attributes: Cannot read error");
    assertThat(person.count("input[name=tags][aria-invalid=true]")).isOne();
    assertThat(person.count("a.root")).isZero();
    person.clicks("button.clear");
    person.waits("all(document, 'a.root').length > 0");
    assertThat(person.ask("all(document, 'select')[0].value")).isEqualTo("2h");
  }

  @Test
  void aFamilysChipShowsOnlyItsTraces() {
    person.sees("96 traces");
    person.clicks("button.family-crdt");
    person.seesAtAddress("family=crdt");
    person.sees("37 traces");
    person.clicks("button.family-crdt");
    person.sees("96 traces");
  }

  @Test
  void theListSortsByWhatIsAskedAndTheOrderIsInTheUrl() {
    person.sees("96 traces");
    person.opens("/traces?sort=duration");
    person.waits("all(document, 'th[aria-sort=descending]').length === 1");
    assertThat((String) person.ask("all(document, 'a.root')[0].textContent"))
        .contains("raft.leader_election");
  }

  @Test
  void aSearchThatFindsNothingSaysSoAndOffersAWayOut() {
    person.opens("/traces?service=node-99");
    person.sees("No traces found");
    person.clicks("button.clear");
    person.sees("96 traces");
  }

  @Test
  void anElectionsOutcomeIsSeenInTheList() {
    person.opens("/traces?operation=raft.leader_election");
    person.sees("raft.leader_election");
    person.sees("won");
  }

  @Test
  void anAnswerThatReachedItsLimitSaysThatThereIsMore() {
    person.opens("/traces?limit=5&group=off");
    person.sees("5 traces");
    person.sees("Limited to the newest 5.");
    person.opens("/traces?limit=96");
    person.sees("96 traces");
    assertThat(person.text()).doesNotContain("Limited to the newest");
  }

  @Test
  void requestsComeBeforeHeartbeatsWhichCanBeHiddenButStayCounted() {
    try (PageUnderTest live = PageUnderTest.ofNothing()) {
      long now = System.currentTimeMillis();
      TraceScript request = new TraceScript("00000000000000000000000000000b01", now - 9_000);
      request.span(-1, "shop", "GET /orders", "SERVER", 0, 900).with("http.route", "/orders");
      live.sends(request);
      for (int i = 0; i < 3; i++) {
        TraceScript beat = new TraceScript("00000000000000000000000000000c0" + i, now - 5_000);
        beat.span(-1, "node-1", "raft.log_replicate", "CLIENT", 0, 100);
        live.sends(beat);
      }
      Person reader = new Person(live::url, chromium);
      reader.opens("/traces");
      reader.clicks(".toggle [value=requests]");
      reader.sees("1 trace ");
      reader.sees("Duration 1 request");
      reader.clicks(".toggle [value=all]");
      reader.sees("Duration 4 spans");
      reader.sees("4 traces");
      reader.sees("Requests and operations 1 Hide GET /orders shop");
      reader.clicks("[aria-label='Hide single spans']");
      reader.seesAtAddress("hide=single");
      reader.sees("Single spans 3 Show");
      assertThat(reader.text()).contains("1 trace ").doesNotContain("raft.log_replicate");
      reader.clicks("[aria-label='Show single spans']");
      reader.clicks("button.order");
      reader.seesAtAddress("group=off");
      reader.sees("4 traces");
      reader.waits("all(document, 'a.root')[0].innerText.startsWith('raft.log_replicate')");
      assertThat(reader.text()).doesNotContain("Single spans");
    }
  }

  @Test
  void replicasOfAServiceAreToldApartAndASearchTakesOneOfThem() {
    try (PageUnderTest live = PageUnderTest.ofNothing()) {
      for (String member : new String[] {"n1", "n2"}) {
        TraceScript trace =
            new TraceScript(
                "00000000000000000000000000000d" + member.replace('n', '0'),
                System.currentTimeMillis() - 5_000);
        trace.span(-1, "etcd/" + member, "range", "INTERNAL", 0, 100);
        live.sends(trace);
      }
      Person reader = new Person(live::url, chromium);
      reader.opens("/traces");
      reader.sees("etcd n1 1");
      reader.sees("etcd n2 1");
      reader.types("input[name=service]", "etcd n2");
      reader.sees("1 trace ");
      assertThat(reader.text()).contains("etcd n2 1").doesNotContain("etcd n1");
      reader.types("[name=query-line]", "{ name = \"range\" }");
      reader.seesAtAddress("service=etcd+n2&q=");
    }
  }
}
