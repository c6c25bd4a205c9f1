package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The pages of a cluster's brokers and clients. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ClusterNodesPageTest {
  private final Chromium chromium;
  private LargeCluster cluster;
  private Person person;

  ClusterNodesPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    cluster = new LargeCluster(data);
    person = new Person(cluster::url, chromium);
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    cluster.close();
  }

  private void seesOnlyIncident(int id) {
    person.waits(
        "all(document, '.incident-rows a').map(a => a.pathname).join() === '/incident/" + id + "'");
  }

  @Test
  void aConsumersNodeAndServiceShowItsGroupsIncidentAndLinkToEachOtherAndTheGroup() {
    person.opens("/node?name=billing&" + cluster.until(60));
    seesOnlyIncident(LargeCluster.STUCK);
    person.sees("billing Degraded");
    assertThat(person.count("a[href='/group?name=group-7']")).isOne();

    person.clicks("a.service");
    person.seesAtAddress("/service?name=billing");
    person.sees("Node billing Consumer group group-7");
    seesOnlyIncident(LargeCluster.STUCK);

    person.clicks("a.node");
    person.seesAtAddress("/node?name=billing");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void aBrokerHasItsPartitionsUnlessItIsDown() {
    person.opens("/node?name=kafka-4&" + cluster.until(60));
    person.sees("kafka-4 Up Broker All brokers");
    person.sees("Partitions led 4");
    seesOnlyIncident(LargeCluster.HINT);

    person.switchesTo("/node?name=kafka-8&" + cluster.until(60));
    person.sees("kafka-8 Down Last role: Broker, fenced All brokers");
    seesOnlyIncident(LargeCluster.PAUSE);
    assertThat(person.text()).doesNotContain("Partitions led");
  }

  @Test
  void theListOfBrokersAgreesWithTheMapAboutABrokerThatIsGone() {
    person.opens("/brokers?" + cluster.until(31));

    person.sees("Active brokers 8/9");
    person.sees("kafka-8 No reports");
  }

  @Test
  void aSendThatABrokerHeldUpCountsForTheIncidentAndNotForTheBaseline() {
    person.opens("/service?name=shop&" + cluster.until(60));

    person.sees("Baseline: 5 ms Incident 1: 272 ms +267 ms");
  }
}
