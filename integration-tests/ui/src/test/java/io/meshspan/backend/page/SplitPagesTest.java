package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Two clusters whose nodes 4 and 5 are cut off from second 40 to 80, and whose node 2 is away from
 * 90 to 110. The nodes have no node ID, and name each other by address. "cache" sends views.
 * "config" has eight Raft groups, of which only "naming" splits.
 */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class SplitPagesTest {
  private static final int SECONDS = 120;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final long startMillis = System.currentTimeMillis() / 60_000 * 60_000 - 420_000;
  private final Chromium chromium;
  private final Person person;
  private final List<TraceScript> traces = new ArrayList<>();

  SplitPagesTest(Chromium chromium) {
    this.chromium = chromium;
    this.person = new Person(page::url, chromium);
    try (Mesh mesh = new Mesh(page.backend())) {
      for (int second = 0; second < SECONDS; second++) {
        for (int node = 1; node <= 5; node++) {
          if (node != 2 || !isAway(second)) {
            report(second, node);
          }
        }
      }
      traces.forEach(mesh::send);
      mesh.arrives();
    }
  }

  private static boolean isAway(int second) {
    return second >= 90 && second < 110;
  }

  private static String address(int node) {
    return "10.0.0." + node + ":7800";
  }

  private void report(int second, int node) {
    boolean isSplit = second >= 40 && second < 80;
    List<String> side =
        IntStream.rangeClosed(1, 5)
            .filter(other -> isSplit ? (other > 3) == (node > 3) : other != 2 || !isAway(second))
            .mapToObj(SplitPagesTest::address)
            .toList();
    span(second, "cache/" + node + "@cache", "mesh.view")
        .with("mesh.group.id", "sessions")
        .with("mesh.member.id", address(node))
        .with("mesh.coordinator.id", side.get(0))
        .with("mesh.members", side);
    if (second < 40) {
      status(second, node, "naming", 1, 4);
    } else if (isSplit && node > 3) {
      status(second, node, "naming", 1, second < 65 ? 4 : 0);
    } else {
      status(second, node, "naming", 2, 1);
    }
    for (int group = 1; group <= 7; group++) {
      status(second, node, "data-" + group, 1, 3);
    }
  }

  private TraceScript.Line span(int second, String node, String name) {
    TraceScript trace =
        new TraceScript("%032x".formatted(traces.size() + 1), startMillis + second * 1_000L + 100);
    traces.add(trace);
    return trace.span(-1, node, name, "INTERNAL", 0, 0);
  }

  /** The leader is 0 for none. */
  private void status(int second, int node, String group, int term, int leader) {
    TraceScript.Line span =
        span(second, "config/" + node + "@config", "raft.status")
            .with("raft.group.id", group)
            .with("mesh.member.id", address(node))
            .with("raft.term", term)
            .with("raft.role", leader == node ? "leader" : "follower")
            .with("raft.voters", IntStream.rangeClosed(1, 5).mapToObj(n -> address(n)).toList());
    if (leader > 0) {
      span.with("raft.leader.id", address(leader));
    }
  }

  private String of(String mesh, int seconds) {
    return "?mesh=%s&from=%d000000&to=%d000000"
        .formatted(mesh, startMillis, startMillis + seconds * 1_000L);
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
  void aSplitAndItsMergeShowInTheColorsOfTheCoordinators() throws IOException {
    chromium.clearCache();
    person.opens("/protocols/mesh" + of("cache", SECONDS));

    person.seesMark("cache 4", "coordinator. 2 members");
    person.seesMark("cache 5", "follows cache 4, 2 members");
    person.seesMark("cache 3", "follows cache 1, 3 members");
    person.seesMark("cache 2", "not reporting");
    assertThat(colorsOf("cache 1")).isEqualTo("series-1");
    assertThat(colorsOf("cache 5")).isEqualTo("series-1 series-4 series-1");
    assertThat(colorsOf("cache 4")).isEqualTo(colorsOf("cache 5"));
    assertThat(person.text()).contains("coordinator cache 4").doesNotContain("10.0.0.");
    assertThat(Accessibility.violations(person, chromium)).isEmpty();
    ViewSize.assertWithinLimit(person);
  }

  @Test
  void eachRaftGroupHasAChartAndTheSplitOneIsFirst() {
    person.opens("/protocols/raft" + of("config", SECONDS));

    person.seesMark("config 5", "follower. term 1, led by config 4, 5 voters");
    person.seesMark("config 1", "leader. term 2");
    person.seesMark("config 4", "lost its leader");
    assertThat(person.ask("all(document, 'mark-chart')[0].label"))
        .isEqualTo("Roles and terms of naming");
    person.sees("2 more groups: data-6 data-7");

    person.clicks("p.small a[href*=data-7]");
    person.seesNoMore("Roles and terms of");
    person.seesMark("config 3", "leader. term 1");
  }

  @Test
  void theOverviewMarksTheCoordinatorOfEachSideAndLeadsToTheirHistory() {
    person.opens("/" + of("cache", 70));

    person.sees("cache 4 coordinator, 2 members cache 5 member, 2 members");
    assertThat(person.count(".map .leader")).isEqualTo(2);
    assertThat(person.count(".map line")).as("from members to their coordinator").isEqualTo(3);
    person.clicks("p.small a[href*='/protocols/mesh']");
    person.seesAtAddress("mesh=cache");
    person.seesMark("cache 4", "coordinator");
  }

  @Test
  void anAddressNamesItsOwnerAtTheTimeAndAnUnknownOneStays() {
    assertThat(
            model(
                """
                m.reportsOf([['b', '2', '1'], ['a', '1', '1'], ['c', '1', '1'], ['b', '2', '1'], ['b', '2', '9'], ['b', '2']]
                    .map(([node, own, id]) => ({node, by: {'mesh.member.id': own, 'mesh.coordinator.id': id}})))
                  .map(({leader, leads}) => leader + (leads ? '*' : '')).join()
                """))
        .isEqualTo("a,a*,c*,c,9,");
  }

  @Test
  void aLeaderKeepsItsColorInAnotherRangeAndSharesItWithNoOther() {
    String colors =
        """
        (leaders => m.reportsOf(leaders.flatMap(id =>
              [1, 2, 3, 4, 5, 6, 7].map(node => ({node: `n${node}`, by: {'mesh.coordinator.id': id}}))))
            .filter(report => report.leads).map(report => report.colour))(%s)
        """;
    List<?> all = (List<?>) model(colors.formatted("['n1', 'n3', 'n7']"));

    assertThat(all).hasSize(3).doesNotHaveDuplicates();
    assertThat(model(colors.formatted("['n3']"))).isEqualTo(List.of(all.get(1)));
  }

  @Test
  void aLateBatchIsNoSilence() {
    assertThat(
            model(
                """
                m.silencesOf([['a', 0], ['b', 0], ['a', 6], ['a', 30], ['a', 36]]
                    .map(([node, s]) => ({node, from: s * 1000, at: s * 1000, to: s * 1000 + 2000})), 42000)
                  .map(({node, from, to}) => `${node} ${from / 1000}-${to / 1000}`).join()
                """))
        .isEqualTo("a 8-30,b 2-42");
  }

  private Object model(String expression) {
    person.isAt("/health");
    return person.model("leaders", expression);
  }

  /** In the order of time, without repetitions. */
  private Object colorsOf(String lane) {
    return person.ask(
        """
        all(document, 'mark-chart')[0].scene.marks.filter(mark => mark.label.startsWith('%s,'))
          .sort((a, b) => a.x - b.x).map(mark => mark.colour)
          .filter((colour, index, colours) => colour !== colours[index - 1]).join(' ')
        """
            .strip()
            .formatted(lane));
  }
}
