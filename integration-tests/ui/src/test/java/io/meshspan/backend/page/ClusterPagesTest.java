package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

/** The views of a backend that has only a Kafka cluster and a ZooKeeper ensemble. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ClusterPagesTest {
  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Person person;
  private final ClusterFaults recording;
  private final String range;

  ClusterPagesTest(Chromium chromium) {
    this.person = new Person(page::url, chromium);
    this.recording = ClusterFaults.sendTo(page.backend());
    this.range = "?from=" + recording.start() + "&to=" + recording.end();
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @AfterEach
  void checkTheConsole() {
    person.hasNoComplaintFromTheBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live");
    page.close();
  }

  @Test
  void theOverviewNamesTheBrokerThatCausesAProblem() {
    person.opens("/" + range);
    person.sees("KRaft leader, term 7 · broker, leads 250 partitions");
    person.sees("Zab leader, epoch 2");
    assertThat(person.count(".map line")).as("from Zab's leader to its followers").isEqualTo(2);
    person.sees("kafka-2 leads 250 partitions Check first");
    person.sees("orders led by 4 brokers Under-replicated");
    person.sees("Producers None is traced");
    assertThat(person.text()).doesNotContain("replication.status", "raft.status");
  }

  @Test
  void theFamilysAddressLeadsToTheBrokerThatCausesAProblem() {
    person.opens("/protocols/replication" + range);

    person.seesAtAddress("/brokers" + range);
    person.sees("Active brokers 4/4 Controller kafka-1 Partitions 1 000 Offline 0");
    person.sees("Under-replicated 300 partitions kafka-2");
    person.sees("kafka-2 Active KRaft follower Out of ISR 250 750");
    person.seesMark("kafka-2", "causes under-replication");
    person.seesMark("kafka-2", "1 slow append operation, up to 310 ms");
    person.seesMark("kafka-2", "left the ISR. 300 partitions");
    person.sees("Slow follower: kafka-2.");
    person.clicks("[aria-label=Brokers] tbody a");
    person.seesAtAddress("/node?name=kafka-2");
  }

  @Test
  void brokersThatStoppedReportingDoNotLookHealthy() {
    person.opens("/brokers?live=off");

    person.sees("No report since");
    assertThat(person.text()).contains("kafka-1 No data").doesNotContain("In sync", "Active");
  }

  @Test
  void aStoppedBrokerIsNotBlamedAndEachStateHasItsOwnSymbol() {
    person.isAt("/brokers" + range);

    assertThat(
            person.model(
                "replication",
                """
                m.periodsOf({periods: [['active', 0, 2], ['stopped', 2, 5], ['active', 5, 9], ['out_of_sync', 2, 6]]
                    .map(([state, from, to]) => ({state, fromUnixNano: from * 1e6, toUnixNano: to * 1e6}))})
                  .map(({state, from, to}) => `${state} ${from}-${to}`).join()
                """))
        .isEqualTo("active 0-2,stopped 2-5,active 5-9,out_of_sync 5-6");
    assertThat(
            person.model(
                "replication",
                """
                import('/page/charts/symbols.js').then(({symbolsOf}) => symbolsOf(
                    ['starting', 'stopped', 'shutting down'].map(state => ({state, tone: 'strong', to: 1}))
                      .concat(['fenced', 'stalls commits'].map(state => ({state, tone: 'failure', to: 1}))), 'series')
                  .entries.map(([{glyph = ''}, name]) => `${glyph} ${name}`).join())
                """))
        .isEqualTo(" shutting down,S starting,T stopped,× fenced,C stalls commits");
    assertThat(
            person.model(
                "replication",
                """
                import('/page/charts/symbols.js').then(({symbolsOf}) => {
                  const items = [...m.STATES.values()].map(([tone, state, glyph]) => ({tone, state, glyph, to: 1}));
                  const alone = items.map(item => symbolsOf([item], 'series').symbolOf(item).glyph);
                  const together = items.map(symbolsOf(items, 'series').symbolOf).map(({glyph}) => glyph);
                  return alone.join() === together.join() && new Set(alone).size === items.length;
                })
                """))
        .as("each state of a broker has its own sign, whatever else a chart shows")
        .isEqualTo(true);
  }

  @Test
  void aPartitionShowsItsReplicationAndAFetchOpensItsTrace() {
    person.opens("/topic" + range + "&name=orders-3&details=on");

    person.sees("orders-3 kafka-3 kafka-2 completed 321 ms");
    assertThat(person.text()).doesNotContain("payments");
    person.does("all(document, '[role=application][aria-label^=Replication]')[0].focus()");
    person.presses(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);
    person.sees("kafka-2, fetching from kafka-3: p99 320 ms");
    person.presses(Keys.ENTER);
    person.seesAtAddress("/trace/");
  }

  @Test
  void raftsViewTakesRolesFromStatusesAndCountsEntriesWithinAnEpoch() {
    person.opens("/protocols/raft" + range);

    person.sees("Roles and terms (KRaft) in kafka");
    person.sees("Roles and epochs (Zab) in zookeeper");
    person.seesMark("kafka-4", "observer. term 7, led by kafka-1");
    person.seesMark("zookeeper-2", "no leader");
    person.seesMark("zookeeper-2", "leader. epoch 2");
    person.seesMark("zookeeper-3", "joined a leader");
    person.seesMark("zookeeper-3", "700 ms. Longest flush");
    person.sees("zookeeper-2 12 sessions expired");
    person.sees("zookeeper-1 caught up with zookeeper-2 by snapshot 400 ms");
    seesThatTheFrozenLeaderIsBehind();
  }

  /** Steps start at multiples of their length, so the end of the range decides what is in each. */
  @Test
  void aSilentServerIsBehindFromTheFirstStepOfANewEpoch() {
    long firstReportOfTheEpoch = recording.start() + 26_100_000_000L;
    long step = 2_050_000_000L;
    while (firstReportOfTheEpoch % step >= 40_000_000) {
      step++;
    }
    // One step has seconds 26 to 28. In the next, zookeeper-1 is back.
    long from = recording.start() + 1_000_000_000L;
    person.opens("/protocols/raft?from=" + from + "&to=" + (from + 28 * (step - 1)));

    person.seesMark("zookeeper-2", "leader. epoch 2");
    seesThatTheFrozenLeaderIsBehind();
  }

  private void seesThatTheFrozenLeaderIsBehind() {
    assertThat(
            person.ask(
                "[...new Set(all(document, 'mark-chart').filter(chart => chart.label.startsWith('Commit lag'))"
                    + ".flatMap(chart => chart.scene.marks.map(mark => mark.label.replace(/^(.*?), .*?: /, '$1 '))))]"
                    + ".filter(label => !label.endsWith(' 0')).join()"))
        .asString()
        .matches("(zookeeper-1 [1-4]\\. Lower bound: earlier epoch,?)+");
  }

  @Test
  void theLabelsOfLanesStayWholeOnAPhone(Chromium chromium) {
    chromium.resize(390, 844);
    person.opens("/protocols/mesh" + range + "&mesh=zookeeper");

    person.waits(
        """
        all(document, 'mark-chart').find(chart => chart.label === 'Links').scene.texts
          .filter(({text, width}) => text.includes('--') && width > 300).length === 2
        """);
  }

  @Test
  void theMeshViewShowsPausesAndLinksWithoutMessages() {
    person.opens("/protocols/mesh" + range + "&mesh=zookeeper");

    person.seesMark("zookeeper-1", "paused. For 10 s; GC pause: 9.5 s");
    person.seesMark("zookeeper-2--zookeeper-3", "up");
    person.sees("zookeeper-3 not in use up");
    assertThat(person.count(".map line")).isEqualTo(1);
    assertThat(person.text()).doesNotContain("0 of 0", "Routes");
  }
}
