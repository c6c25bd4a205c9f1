package io.meshspan.backend.page;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.api.findings.FailedCycle;
import io.meshspan.store.clickhouse.TestClickHouse;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OpenPage.class)
@Tag("browser")
class DiagnosisPageTest {
  private final Chromium chromium;

  DiagnosisPageTest(Person person, Chromium chromium) {
    this.chromium = chromium;
    person.resetsBrowser();
  }

  @Test
  void aFindingAppearsInTheFirstViewAndLeadsToItsEvidence() throws Exception {
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      Person person = new Person(page::url, chromium);
      person.watches("/diagnosis");
      person.sees("No nodes to watch");
      person.presses("g");
      person.sees("No spans received yet");

      FailedCycle.send(page.backend(), "<b>oslo", Instant.now());

      person.sees("<b>oslo's autonomic loop failed in cycle 7.");
      person.clicks("section.notice a");
      person.seesAtAddress("/diagnosis?incident=");
      person.sees("mape_k.cycle on <b>oslo");
      person.sees("Open the trace to see which phase fails or times out.");
      person.clicks("dd a");
      person.seesAtAddress("/trace/" + FailedCycle.TRACE);
      person.sees("mape_k.cycle");
      person.hasNoComplaintFromTheBrowser();
      person.opens("/diagnosis?range=soon");
      person.seesNoMore("autonomic loop");
    }
  }

  @Test
  void withoutItsStoreTheDiagnosisSaysThatItIsBlind() {
    try (TestClickHouse clickHouse = TestClickHouse.start(1);
        PageUnderTest page =
            PageUnderTest.on(
                BackendConfig.onFreePorts().withClickHouse(clickHouse.newDatabase()))) {
      Person person = new Person(page::url, chromium);
      person.watches("/diagnosis");
      person.sees("No nodes to watch");

      clickHouse.shard(0).kill();

      person.sees("The diagnosis is not up to date");
      person.sees("this backend has not reached its store");
    }
  }
}
