package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class NodePageTest {
  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Chromium chromium;
  private final Person person;

  NodePageTest(Chromium chromium) {
    this.chromium = chromium;
    person = new Person(page::url, chromium);
    person.resetsBrowser();
    RuntimeFaults.sendTo(page.backend(), 0);
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  @Test
  void aServerWithoutHooksLeadsFromTheOverviewToItsMessagesAndStacks() {
    person.opens("/");
    person.clicks("a.name[title=index-1]");

    person.sees("Errors logged 12");
    person.sees("Deadlocked in Journal.append Stack of writer-1");
    person.sees("2 flusher Stack of the owner");
    person.sees("New Cannot load <img src=x>");
    person.sees("File descriptors 900 of 1 000 (90 %)");
    person.seesMark("Disk space on <img src=x>", ": 2 KiB");
    person.sees("not measured: network");
    person.sees("Queued writes of client <img src=x> 89 3");
    person.seesMark("Queued writes", ": 89");
    person.sees("io.threads server 8 2");
    person.sees("2 server settings");
    assertThat(person.count("details[open]")).as("stacks are folded").isZero();
    assertThat(person.count("img")).isZero();
    person.clicks("a.linked");
    person.seesAtAddress("/trace/" + RuntimeFaults.REQUEST);
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void anIncidentHasATimelineToCopyAndLeadsToItsNode() {
    person.watches("/incidents");
    person.clicks(".incident-rows a[title*=index-2]");

    person.sees("SIGTERM or another signal");
    person.waits(
        "all(document, 'copy-button').some(each => each.text.includes('Startup failure (index-2)'))");
    assertThat(person.count("img")).isZero();
    person.clicks("a.node[href*=index-2]");
    person.sees("Starts, exits and pauses");
    person.sees("uncaught exception in the main thread");
  }

  @Test
  void anIncidentInAJvmChartsTheResourcesOfItsNode() {
    person.watches("/incidents");
    person.clicks(".incident-rows a[title*=Journal]");

    person.sees("Resources of index-1");
    person.seesMark("File descriptors", ": 900");
  }

  @Test
  void anIncidentShowsTheStacksOfItsThreadAndOfTheLocksOwner() {
    person.watches("/incidents");
    person.clicks(".incident-rows a[title*=Journal]");

    person.sees("Stack Journal.append");
    person.sees("Lock owner's stack Journal.flush");
  }

  @Test
  void anUnknownNameGetsSuggestions() {
    person.opens("/node?name=index-22");
    person.clicks(".suggestions a");

    person.sees("Errors logged 0");
  }

  @Test
  void draggingOverAChartZoomsIn() {
    person.opens("/node?name=index-1");
    person.seesMark("File descriptors", ": 900");
    person.does("all(document, 'mark-chart')[0].scrollIntoView({block: 'center'})");

    person.drags("mark-chart", 120, 30, 200, 30);

    person.seesAtAddress("/node?name=index-1&from=");
  }

  @Test
  void aNodeThatHasSentNothingForMinutesIsNotShownAsUp() {
    TraceScript old = new TraceScript("%032x".formatted(2), System.currentTimeMillis() - 300_000);
    old.span(-1, "quiet", "GET", "SERVER", 0, 10);
    page.sends(old);

    person.opens("/node?name=quiet");

    person.sees("quiet No data");
    person.sees("Last span 5 min ago");
  }

  @Test
  void theOverviewMarksAMemberThatHasFallenSilentAmongItsPeers() {
    try (PageUnderTest own = PageUnderTest.ofNothing()) {
      TraceScript spans =
          new TraceScript("%032x".formatted(3), System.currentTimeMillis() - 600_000);
      spans.span(-1, "oslo", "raft.log_flush", "INTERNAL", 0, 10);
      spans.span(-1, "riga", "fl.local_training", "INTERNAL", 0, 10);
      spans.span(-1, "bern", "raft.log_flush", "INTERNAL", 40_000_000, 10);
      own.sends(spans);
      Person reader = new Person(own::url, chromium);

      reader.opens("/?live=off");

      reader.sees("oslo silent");
      assertThat(reader.count(".map .gone")).as("training has no heartbeat").isOne();
    }
  }

  @Test
  void protocolsOpensOnAFamilyWithDataAndFoldsTheOthers() {
    TraceScript vote = new TraceScript("%032x".formatted(1), System.currentTimeMillis() - 300_000);
    vote.span(-1, "oslo", "dao.vote_cast", "INTERNAL", 0, 10);
    page.sends(vote);
    person.opens("/protocols");

    person.seesAtAddress("/protocols/dao");
    person.sees("DAO 12 without data");
    person.clicks("nav button");
    person.clicks("nav a[href='/protocols/raft']");
    person.sees("No raft spans");
  }
}
