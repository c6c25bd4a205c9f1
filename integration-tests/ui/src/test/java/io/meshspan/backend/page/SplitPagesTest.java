package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
    return between(mesh, 0, seconds);
  }

  private String between(String mesh, int from, int to) {
    return "?mesh=%s&from=%d000000&to=%d000000"
        .formatted(mesh, startMillis + from * 1_000L, startMillis + to * 1_000L);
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
  void aLeaderKeepsItsColorInAnotherRange() {
    person.opens("/protocols/mesh" + between("cache", 50, 70));

    person.seesMark("cache 5", "follows cache 4");
    assertThat(colorsOf("cache 5")).isEqualTo("series-4");
  }

  @Test
  void aFilterForOneFollowerKeepsItsLeader() {
    String filter =
        "{ span.raft.group.id = \"naming\" && span.mesh.member.id = \"%s\" }".formatted(address(3));
    person.opens(
        "/protocols/raft"
            + of("config", SECONDS)
            + "&filter="
            + URLEncoder.encode(filter, StandardCharsets.UTF_8));

    person.sees("Leader config 1 term 2");
    person.seesMark("config 3", "led by config 1");
    assertThat(person.ask(Person.hasMark("config 1", "leader"))).isEqualTo(false);
  }

  @Test
  void aSplitShowsBothLeaders() {
    String filter =
        URLEncoder.encode("{ span.raft.group.id = \"naming\" }", StandardCharsets.UTF_8);
    person.opens("/protocols/raft" + between("config", 50, 60) + "&filter=" + filter);

    person.sees("Leader config 1 term 2 Named as leader config 1, config 4");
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
